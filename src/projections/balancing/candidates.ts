import type { Queryable } from '../postgres/database.ts';
import type { Projection } from '../projection.ts';
import { isReplayLockedSql } from '../runner/checkpoints.ts';
import { leaseMs } from '../runner/lease.ts';
import type { Placement } from './next-move.ts';

// Each node lists the projections that it can run. The list is in PostgreSQL rather than in the cluster's heartbeats, so that a node
// without a database drops out, and so that it can be read in one snapshot with the leases.

/** A node takes its share once it has been available for this long, so that a node that keeps failing takes nothing. */
const settleMs = 5_000;

/** A renewal far in the future was written while the server's clock was ahead. */
const isAvailable = (row: string): string =>
  `(${row}.renewed_at between now() - interval '${leaseMs} ms' and now() + interval '${leaseMs} ms')`;

/** Also deletes the rows of nodes that have failed. */
export async function renewCandidacy(db: Queryable, nodeId: string, projections: readonly Projection[]): Promise<void> {
  await db.query({
    name: 'renew candidacy',
    text: `with expired as (
        delete from starling.projection_candidates where (projection, node_id) in (
          select projection, node_id from starling.projection_candidates other
          where node_id <> $1 and not ${isAvailable('other')} for update skip locked))
      insert into starling.projection_candidates as own (node_id, projection, version, weight)
      select $1, * from unnest($2::text[], $3::int[], $4::int[])
      on conflict (projection, node_id) do update
        set renewed_at = now(), available_since = case when ${isAvailable('own')} then own.available_since else now() end`,
    values: [
      nodeId,
      projections.map(({ schema }) => schema),
      projections.map(({ version }) => version),
      projections.map(({ weight = 1 }) => weight),
    ],
  });
}

export async function withdrawCandidacy(db: Queryable, nodeId: string): Promise<void> {
  await db.query({ text: 'delete from starling.projection_candidates where node_id = $1', values: [nodeId] });
}

/**
 * Omits projections whose holder is not a candidate: it is failing, or belongs to a release that expects to keep its leases.
 * A projection has no candidates while it is stopped, during its initial load, whose work would be lost, or during a replay or an erasure.
 */
export function readPlacements(db: Queryable): Promise<Placement[]> {
  return db.query<Placement>({
    name: 'read placements',
    text: `select projection, holder.weight, node_id as holder,
        array(select other.node_id from starling.projection_candidates other
              where other.projection = leases.projection and other.version = checkpoints.version and ${isAvailable('other')}
                and other.available_since <= now() - interval '${settleMs} ms'
                and leases.stopped_by is null and checkpoints.place is not null and not ${isReplayLockedSql}) as candidates
      from starling.leases join starling.projection_candidates holder using (projection, node_id) join starling.checkpoints using (projection)
      where leases.expires_at >= now() and ${isAvailable('holder')}`,
  });
}
