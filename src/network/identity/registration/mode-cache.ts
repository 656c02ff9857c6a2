import { closedKey, closeRegistration, openRegistration } from '../../../gateway/sessions/operator-locks.ts';
import type { Session } from '../../../projections/postgres/database.ts';

// The row that caches the registration mode (`mode-store.ts`). Earlier versions take its presence to mean that registration is not open, and
// its count to say who may register anyway.

/** By the count of the row: the order stays. */
const guarded = ['CLOSED', 'INVITED', 'APPROVAL'] as const;

export const ways = ['OPEN', ...guarded] as const;
export type Way = (typeof ways)[number];

/** For display. Use `RegistrationMode.read` to decide whether to admit someone. */
export async function readWay(database: Session): Promise<Way> {
  const text = 'select count from starling.log_in_attempts where key = $1';
  const [row] = await database.query<{ count: number }>({ name: 'way-of-joining', text, values: [closedKey] });
  return row === undefined ? 'OPEN' : (guarded[row.count] ?? 'CLOSED');
}

/** Changes only the row. Use `RegistrationMode.set` to change the mode. */
export async function writeWay(database: Session, way: Way): Promise<void> {
  await (way === 'OPEN' ? openRegistration(database) : closeRegistration(database, guarded.indexOf(way)));
}
