import type { Clock } from '../platform/clock.ts';
import type { Role } from '../config/settings.ts';
import type { EventLog } from '../events/event-log.ts';
import type { Logger } from '../platform/logger.ts';
import type { Metrics } from '../platform/metrics.ts';
import type { Throttle } from '../platform/throttle.ts';
import { createCaughtUp, type CaughtUp } from '../projections/runner/caught-up.ts';
import {
  ensureLive,
  createPositions,
  assertDatabaseMatchesLog,
  assertSameHistory,
  type Positions,
} from '../projections/runner/checkpoints.ts';
import type { Database } from '../projections/postgres/database.ts';
import { explainDatabaseUrlError } from '../projections/postgres/failures.ts';
import { watchDatabase } from '../projections/runner/database-watch.ts';
import { recreateMissingTables } from '../projections/runner/missing-tables.ts';
import { leaseIdleInTransactionMs, connectionName, endAbandonedLeases } from '../projections/runner/lease.ts';
import { startBalancer } from '../projections/balancing/balancer.ts';
import { migrateSchema, type StateTableSql } from '../projections/migrate-schema.ts';
import { openDatabase } from '../projections/postgres/pg-database.ts';
import type { DatabaseTarget } from '../config/addresses/database.ts';
import { assertVersionAllowed } from '../projections/oldest-version.ts';
import { isRequired, type Projection } from '../projections/projection.ts';
import { startProjection, type RunningProjection } from '../projections/runner/runner.ts';
import { readProjectionStatuses, type ProjectionStatus } from '../projections/runner/statuses.ts';
import type { ShutdownStack } from './shutdown-stack.ts';
import type { Tracer } from '../platform/tracing/tracer.ts';
import { traceDatabase } from '../projections/postgres/traced-database.ts';
import { BatchTracing } from '../projections/runner/batch-tracing.ts';
import { traceCaughtUp } from '../projections/runner/traced-caught-up.ts';
import { subscribeTracedCommits } from '../transport/traced-commits.ts';
import type { Transport } from '../transport/transport.ts';
import { announceWaiters, watchWaiters } from './projection-waiters.ts';
import { retireOlderVersions } from './retire-older-versions.ts';

/** The response timeout for a projection batch. It is long because a batch has thousands of rows and the server may be busy. */
const batchTimeoutMs = 30_000;

/** If one projection is blocked and another is applying a long batch, a third connection can still renew the leases. */
const projectionConnectionsMin = 3;

/** The read models, and the projections that update them. A node that runs only actors has no read side. */
export interface ReadSide {
  readonly database: Database;
  readonly positions: Positions;
  readonly caughtUp: CaughtUp;
  readonly projections: readonly Projection[];
  /** The projections that this node runs, or is on standby for. */
  readonly running: readonly Pick<RunningProjection, 'name' | 'status'>[];
}

/** Omits the optional projections, on which the health of a node does not depend. */
export function withoutOptional(readSide: ReadSide): ReadSide {
  const projections = readSide.projections.filter(isRequired);
  const running = readSide.running.filter(({ name }) => projections.some((projection) => projection.name === name));
  return { ...readSide, projections, running };
}

/**
 * Returns the status of each projection, preferring the more detailed status of local runners.
 * @throws {DatabaseUnavailable}
 * @throws {LogUnavailable}
 */
export async function readStatuses({ database, projections, running: own }: ReadSide, log: EventLog): Promise<readonly ProjectionStatus[]> {
  return own.length > 0 ? Promise.all(own.map((projection) => projection.status())) : readProjectionStatuses(database, log, projections);
}

export interface DatabaseDamageWatch {
  /** Gets every error of the log and the database. It must not throw. */
  readonly observe: (error: unknown) => void;
  /** Called in each process that has a database, once that is migrated. */
  recordIn(database: Database, stack: ShutdownStack): void;
}

export interface ReadSidePorts {
  readonly nodeId: string;
  readonly log: EventLog;
  readonly projections: readonly Projection[];
  readonly stateTableSql?: readonly StateTableSql[];
  readonly roles: readonly Role[];
  /** The maximum number of PostgreSQL connections. */
  readonly databaseConnections: number;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Undefined while tracing is off. */
  readonly tracer?: Tracer | undefined;
  readonly transport: Transport;
  readonly space: string;
  readonly throttle?: Throttle;
  readonly damageWatch?: DatabaseDamageWatch | undefined;
  /** The folder in which a restore leaves the snapshots of read models. */
  readonly snapshotDirectory?: string;
  /** Called with the number of events in each applied batch. */
  readonly onApplied: (events: number) => void;
  /** True if the log is in this node's data directory, and it has no connection to other nodes. */
  readonly isStandalone?: boolean;
  /** Returns whether this node is partitioned from the cluster. */
  readonly isPartitioned: () => boolean;
  /** Returns whether every node uses this read model version or a later one, and an actor node is among them. */
  readonly isClusterUpToDate: () => boolean;
  /** Called after the database has been migrated and before any request is served. */
  readonly beforeServing?: (database: Database, log: EventLog) => Promise<void>;
}

/**
 * Opens and migrates the database, and starts the projections if this node has that role.
 * @throws {DatabaseUnavailable} with a suggested fix.
 */
export async function openReadSide(target: DatabaseTarget, ports: ReadSidePorts, stack: ShutdownStack): Promise<ReadSide> {
  const { log, projections, stateTableSql = [], roles, clock, logger, damageWatch } = ports;
  const share = shareConnections(ports);
  const database = await openDatabase(target, { logger, clock, poolSize: share.requests, onError: damageWatch?.observe });
  stack.push('database', () => database.close());
  await migrateSchema(database, stateTableSql).catch((cause: unknown) => {
    throw 'url' in target ? explainDatabaseUrlError(cause) : cause;
  });
  await assertVersionAllowed(database, projections[0]!.version);
  damageWatch?.recordIn(database, stack);
  // A node that only runs a job accepts read models that are ahead of the log, because a replay is how they are repaired.
  if (roles.includes('actors') || roles.includes('projections')) await assertSameHistory(database, log, projections);
  else await assertDatabaseMatchesLog(database, log.id);
  if (ports.isStandalone) await endAbandonedLeases(database, ports.nodeId);
  // A gateway may start before any projection node, so it creates the tables too. Jobs skip this, so that a replay can upgrade outdated
  // tables.
  const created = roles.includes('projections') ? projections : projections.filter(isRequired);
  if (roles.length > 0) for (const projection of created) await ensureLive(database, projection, log.id);
  if (roles.includes('projections')) await retireOlderVersions(database, ports, stack);
  await ports.beforeServing?.(database, log);
  const positions = createPositions(database, log.id, projections);
  const caughtUp = announceWaiters(createCaughtUp({ readModel: positions, clock }), ports);
  stack.push('waiting for read models', () => caughtUp.close());
  const running = roles.includes('projections')
    ? await startProjections(target, { ...ports, caughtUp, poolSize: share.projections }, stack)
    : [];
  const restore = async () =>
    roles.length > 0 && recreateMissingTables(database, { projections: created, stateTableSql, logId: log.id, logger });
  const watch = await watchDatabase({ database, clock, logger, caughtUp, projections: running, restore });
  stack.push('watch of the database', () => watch.stop());
  return {
    database: traceDatabase(database, ports.tracer),
    positions,
    caughtUp: traceCaughtUp(caughtUp, ports.tracer),
    projections,
    running,
  };
}

/**
 * Divides the connection budget. One connection is reserved for LISTEN. Projections get a separate pool, whose application name shows other
 * nodes that this node is alive. It has at least one connection per projection if the budget allows.
 */
function shareConnections({ databaseConnections: all, roles, projections }: ReadSidePorts): {
  readonly requests: number;
  readonly projections: number;
} {
  const quarter = Math.max(projectionConnectionsMin, projections.length, Math.min(2 * projections.length, Math.floor(all / 4)));
  // Further projections do not take either of the last two connections for requests.
  const affordable = Math.max(projectionConnectionsMin, all - 3);
  const forProjections = roles.includes('projections') ? Math.min(quarter, affordable) : 0;
  return { requests: all - forProjections - 1, projections: forProjections };
}

async function startProjections(
  target: DatabaseTarget,
  ports: ReadSidePorts & { readonly caughtUp: CaughtUp; readonly poolSize: number },
  stack: ShutdownStack,
): Promise<RunningProjection[]> {
  const { log, logger, clock, nodeId, poolSize, projections } = ports;
  const own = await openDatabase(target, {
    logger,
    clock,
    applicationName: connectionName(nodeId),
    poolSize,
    idleInTransactionMs: leaseIdleInTransactionMs,
    responseTimeoutMs: batchTimeoutMs,
    onError: ports.damageWatch?.observe,
  });
  stack.push('database of the projections', () => own.close());
  const byName = new Map<unknown, RunningProjection>();
  const { hasWaiters, stop } = await watchWaiters(ports.caughtUp, ports, (name) => byName.get(name)?.shortenPause());
  stack.push('waiters for projections', stop);
  const tracing = ports.tracer && new BatchTracing(ports.tracer);
  if (tracing) stack.push('traced commits', await subscribeTracedCommits(ports, (traced) => tracing.addCommit(traced)));
  const running = await Promise.all(
    projections.map(async (projection) => {
      const started = await startProjection({ ...ports, projection, log, database: own, tracing, hasWaiters });
      stack.push(`projection ${projection.name}`, () => started.stop());
      byName.set(projection.name, started);
      return started;
    }),
  );
  if (ports.transport.name !== 'local') stack.push('balancer of the projections', startBalancer({ ...ports, database: own, running }));
  return running;
}
