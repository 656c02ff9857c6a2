import type { Queryable } from '../../../../../projections/postgres/database.ts';

// Mastodon allows an IP address 300 requests for pages in 15 minutes, which one thread can use up. After status 429, the backfills of all gateways
// leave that server alone. Other fetches continue, because that limit does not concern them, and the inbox needs keys.

const table = 'starling.federation_throttles';

/** The remaining milliseconds, by host. */
export async function loadThrottles(db: Queryable): Promise<Map<string, number>> {
  const text = `select host, ceil(extract(epoch from expires_at - now()) * 1000)::float8 as ms from ${table} where expires_at > now()`;
  return new Map((await db.query<{ host: string; ms: number }>({ name: 'backfill-throttles', text })).map(({ host, ms }) => [host, ms]));
}

export async function saveThrottle(db: Queryable, host: string, ms: number): Promise<void> {
  const text = `insert into ${table} values ($1, now() + $2::float8 * interval '1 ms') on conflict (host) do update set expires_at = excluded.expires_at`;
  await db.query({ text, values: [host, ms] });
}
