import { closedKey, closeRegistration, openRegistration } from '../../../gateway/sessions/operator-locks.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';

// The row that caches the registration mode (`mode-store.ts`). Its presence means that registration is not open, and its count says
// who may register anyway.

/** The row's `count` is an index into this list, so do not reorder it. */
const restrictedModes = ['CLOSED', 'INVITED', 'APPROVAL'] as const;

export const registrationModes = ['OPEN', ...restrictedModes] as const;
export type RegistrationMode = (typeof registrationModes)[number];

/** Use this only for display. To decide whether to admit someone, use `RegistrationModeStore.read`. */
export async function readCachedMode(database: Queryable): Promise<RegistrationMode> {
  const text = 'select count from starling.log_in_attempts where key = $1';
  const [row] = await database.query<{ count: number }>({ name: 'way-of-joining', text, values: [closedKey] });
  return row === undefined ? 'OPEN' : (restrictedModes[row.count] ?? 'CLOSED');
}

/** Changes only the row. Use `RegistrationModeStore.set` to change the mode. */
export async function writeCachedMode(database: Queryable, mode: RegistrationMode): Promise<void> {
  await (mode === 'OPEN' ? openRegistration(database) : closeRegistration(database, restrictedModes.indexOf(mode)));
}
