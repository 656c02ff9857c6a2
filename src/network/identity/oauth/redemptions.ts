import { limits } from '../../../config/limits.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';

// An authorization code that is used twice may have been stolen, so the token of its first use is revoked (RFC 6749, 4.1.2). Both uses may run at
// once on different gateways. They update the same row, so whichever finishes last sees both the session and the reuse, and revokes the session.

/** Returns false if the redemption has already begun. */
export async function beginRedemption(database: Queryable, key: Buffer): Promise<boolean> {
  const inserted = await database.query({
    text: `insert into starling.code_redemptions (key, expires_at) values ($1, now() + $2::float8 * interval '1 ms') on conflict do nothing returning 1`,
    values: [key, limits.appCodeMs],
  });
  return inserted.length > 0;
}

export async function finishRedemption(database: Queryable, key: Buffer, sessionId: string): Promise<{ readonly reused: boolean }> {
  const [row] = await database.query<{ reused: boolean }>({
    text: 'update starling.code_redemptions set session_id = $2 where key = $1 returning reused',
    values: [key, sessionId],
  });
  return row ?? { reused: false };
}

/** Returns the session of the first use, if that has finished. */
export async function markReused(database: Queryable, key: Buffer): Promise<string | undefined> {
  const [row] = await database.query<{ sessionId: string | null }>({
    text: 'update starling.code_redemptions set reused = true where key = $1 returning session_id as "sessionId"',
    values: [key],
  });
  return row?.sessionId ?? undefined;
}
