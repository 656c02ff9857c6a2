import { createHash } from 'node:crypto';
import { limits } from '../../config/limits.ts';
import type { Database, Queryable } from '../../projections/postgres/database.ts';

// Cluster-wide operator controls for registration and login lockouts.
//
// Closed registration is stored as a row in the login attempts table, with a window that never ends.

export const closedKey = createHash('sha256').update('registration closed').digest();

/** `kind` is an application-defined registration mode. */
export async function closeRegistration(database: Queryable, kind = 0): Promise<void> {
  const text =
    'insert into starling.log_in_attempts (key, window_start, count) values ($1, $2, $3) on conflict (key) do update set count = $3';
  await database.query({ text, values: [closedKey, Number.MAX_SAFE_INTEGER, kind] });
}

export async function openRegistration(database: Queryable): Promise<void> {
  await database.query({ text: 'delete from starling.log_in_attempts where key = $1', values: [closedKey] });
}

/**
 * Clears all login and registration counters, and returns whether anyone may have been locked out. The keys are hashed, so this only checks
 * whether any counter reached the per-handle limit.
 */
export async function clearLockouts(database: Database, now: number): Promise<boolean> {
  const deleted = await database.query<{ counts: boolean }>({
    text: 'delete from starling.log_in_attempts where key <> $1 returning count >= $2 and window_start > $3 as counts',
    values: [closedKey, limits.logInAttemptsPerHandleMax, now - limits.logInWindowMs],
  });
  return deleted.some(({ counts }) => counts);
}
