import type { EventLog } from '../../events/event-log.ts';
import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import { repeat } from '../../platform/repeat.ts';
import { findMissingPrivilege } from '../owner.ts';
import type { Database } from '../postgres/database.ts';
import type { Projection } from '../projection.ts';
import { leaseRenewMs } from '../runner/lease.ts';
import type { RunningProjection } from '../runner/runner.ts';
import { readPlacements, renewCandidacy, withdrawCandidacy } from './candidates.ts';
import { chooseNextMove } from './next-move.ts';
import { transferLease } from './transfer-lease.ts';

// Spreads the projections over the nodes of a cluster. Every node computes the same next move, and the node that would receive the
// projection carries it out. A holder never gives up a lease for another node, so a node that cannot work simply takes nothing.
//
// Failover does not involve the balancer: any runner takes a free lease at once, and the balancer evens out the result afterwards.

export interface BalancerPorts {
  readonly nodeId: string;
  readonly projections: readonly Projection[];
  readonly running: readonly Pick<RunningProjection, 'name' | 'wake'>[];
  readonly log: Pick<EventLog, 'tail'>;
  readonly database: Database;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly isPartitioned: () => boolean;
}

const schedule = { firstMs: 0, intervalMs: leaseRenewMs, failure: 'could not balance the projections; retrying every second' };

/** Returns a function that stops the balancer. Call it before stopping the runners. */
export function startBalancer(ports: BalancerPorts): () => Promise<void> {
  const stop = repeat(ports, schedule, () => balance(ports));
  return async () => {
    await stop();
    // If this fails, the candidacy expires instead.
    await withdrawCandidacy(ports.database, ports.nodeId).catch(() => undefined);
  };
}

/** Runs one round, which moves at most one projection to this node. */
export async function balance(ports: BalancerPorts): Promise<void> {
  const { nodeId, projections, running, database, logger } = ports;
  if (ports.isPartitioned()) return withdrawCandidacy(database, nodeId);
  await renewCandidacy(database, nodeId, projections);
  const move = chooseNextMove(await readPlacements(database));
  if (move?.to !== nodeId) return;
  const projection = projections.find(({ schema }) => schema === move.projection)!;
  // Withdrawing lets another node make the move.
  if (!(await canRun(projection, ports))) return withdrawCandidacy(database, nodeId);
  logger.info({ projection: projection.name, before: move.from }, 'moving the projection to this node to balance the load');
  await transferLease(database, move);
  running.find(({ name }) => name === projection.name)!.wake();
}

async function canRun(projection: Projection, { log, database, isPartitioned }: BalancerPorts): Promise<boolean> {
  const isLogAvailable = await log.tail().then(
    () => true,
    () => false,
  );
  return isLogAvailable && (await findMissingPrivilege(database, [projection])) === undefined && !isPartitioned();
}
