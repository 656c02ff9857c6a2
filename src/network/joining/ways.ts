import { closedKey, closeRegistration, openRegistration } from '../../gateway/sessions/operator-locks.ts';
import type { Database } from '../../projections/postgres/database.ts';

// The way of joining is the row by which earlier versions know that registration is closed. Its count says who gets in all the same.
// So old and new gateways never disagree about strangers, and backups of both have it.

/** By the count of the row: the order stays. */
const guarded = ['CLOSED', 'INVITED', 'APPROVAL'] as const;

export const ways = ['OPEN', ...guarded] as const;
export type Way = (typeof ways)[number];

export async function readWay(database: Database): Promise<Way> {
  const text = 'select count from starling.log_in_attempts where key = $1';
  const [row] = await database.query<{ count: number }>({ name: 'way-of-joining', text, values: [closedKey] });
  return row === undefined ? 'OPEN' : (guarded[row.count] ?? 'CLOSED');
}

export async function setWay(database: Database, way: Way): Promise<void> {
  await (way === 'OPEN' ? openRegistration(database) : closeRegistration(database, guarded.indexOf(way)));
}
