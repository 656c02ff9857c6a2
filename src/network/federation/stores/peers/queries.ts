import { limits } from '../../../../config/limits.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';

/** Times are in milliseconds since the epoch. */
export interface PeerRow {
  readonly host: string;
  readonly accounts: number;
  readonly backlog: number;
  readonly failing: boolean;
  readonly lastError: string | null;
  readonly lastErrorAt: number | null;
  readonly deliveredAt: number | null;
  readonly nextAttemptAt: number | null;
}

/** A server that rejects our signatures is reachable, so it has no `failures`. */
export const isPeerFailing = `coalesce(failures > 0 or last_error_at > coalesce(delivered_at, '-infinity'), false)`;

/** Reads one index entry for each server, however many accounts it has. */
const withServers = `with recursive servers as (
  select min(server) as host from ${live}.remote_actors
  union all select (select min(server) from ${live}.remote_actors where server > host) from servers where host is not null)`;

const inMs = (column: string): string => `round(extract(epoch from ${column}) * 1000)::float8`;

export function findPeers(db: Queryable, search: string): Promise<readonly PeerRow[]> {
  const order = 'order by failing desc, due_at is null, host';
  const text = `${withServers}
    select host, failing, last_error as "lastError", ${inMs('last_error_at')} as "lastErrorAt",
      ${inMs('delivered_at')} as "deliveredAt", ${inMs('due_at')} as "nextAttemptAt",
      (select count(*) from ${live}.remote_actors where server = peer.host)::int as accounts,
      (select count(*) from starling.federation_deliveries where host = peer.host and expires_at > now())::int as backlog
    from (select *, ${isPeerFailing} as failing from servers full join starling.federation_peers using (host)
      where strpos(host, $1) > 0 ${order} limit ${limits.pageSizeMax}) peer ${order}`;
  return db.query({ text, values: [search] });
}

export async function findServers(db: Queryable): Promise<string[]> {
  const rows = await db.query<{ host: string }>({
    name: 'known-servers',
    text: `${withServers} select host from servers where host is not null`,
  });
  return rows.map(({ host }) => host);
}

/** Ends the waits of one host, or of all hosts, and of their activities. Returns the number of hosts. */
export async function makeDue(db: Queryable, host: string | null): Promise<number> {
  const matches = '($1::text is null or host = $1)';
  await db.query({
    text: `update starling.federation_deliveries set retry_at = null where retry_at is not null and ${matches}`,
    values: [host],
  });
  // Rows are locked in the same order as by the collector.
  const text = `update starling.federation_peers set paused_until = null, due_at = now(), failing_since = case when failures > 0 then now() end
    where host in (select host from starling.federation_peers where ${matches} and (failures > 0 or due_at is not null) order by host for update)
    returning 1`;
  return (await db.query({ text, values: [host] })).length;
}
