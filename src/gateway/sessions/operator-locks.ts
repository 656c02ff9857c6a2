import { createHash } from 'node:crypto';
import { limits } from '../../config/limits.ts';
import type { Database, Session } from '../../projections/postgres/database.ts';

// What operators decide about log-ins and registration, for all gateways of a system.
//
// A closed registration is a row among the counters of log-ins, in a window that never ends. A table of its own would be a new migration, and nodes of
// the released version could not start on the database again: an upgrade node by node would not work.

export const closedKey = createHash('sha256').update('registration closed').digest();

export async function isRegistrationOpen(database: Database): Promise<boolean> {
  const rows = await database.query({
    name: 'find-closed-registration',
    text: 'select from starling.log_in_attempts where key = $1',
    values: [closedKey],
  });
  return rows.length === 0;
}

/** `kind`: what the application makes of it. To older gateways all kinds are closed. */
export async function closeRegistration(database: Session, kind = 0): Promise<void> {
  const text =
    'insert into starling.log_in_attempts (key, window_start, count) values ($1, $2, $3) on conflict (key) do update set count = $3';
  await database.query({ text, values: [closedKey, Number.MAX_SAFE_INTEGER, kind] });
}

export async function openRegistration(database: Session): Promise<void> {
  await database.query({ text: 'delete from starling.log_in_attempts where key = $1', values: [closedKey] });
}

/**
 * Forgets all attempts to log in and to register. Returns whether anybody may have been locked out: the rows do not say what they count, but with fewer
 * attempts nobody is.
 */
export async function liftLocks(database: Database, now: number): Promise<boolean> {
  const lifted = await database.query<{ counts: boolean }>({
    text: 'delete from starling.log_in_attempts where key <> $1 returning count >= $2 and window_start > $3 as counts',
    values: [closedKey, limits.logInAttemptsPerHandleMax, now - limits.logInWindowMs],
  });
  return lifted.some(({ counts }) => counts);
}
