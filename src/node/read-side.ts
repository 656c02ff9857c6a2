import type { Clock } from '../platform/clock.ts';
import type { Role } from '../config/settings.ts';
import type { EventLog } from '../events/event-log.ts';
import type { Logger } from '../platform/logger.ts';
import type { Metrics } from '../platform/metrics.ts';
import type { Throttle } from '../platform/throttle.ts';
import type { CaughtUp } from '../projections/runner/caught-up.ts';
import { createCaughtUp } from '../projections/runner/caught-up.ts';
import { dropOutdated, ensureLive, positionsOf, assertDatabaseOfLog, assertSameHistory } from '../projections/runner/checkpoints.ts';
import type { Database } from '../projections/postgres/database.ts';
import { explainDatabaseUrlError } from '../projections/postgres/failures.ts';
import { watchDatabase } from '../projections/runner/database-watch.ts';
import { recreateMissingTables } from '../projections/runner/missing-tables.ts';
import { leaseIdleInTransactionMs, sessionName } from '../projections/runner/lease.ts';
import { migrate } from '../projections/migrate.ts';
import { openDatabase } from '../projections/postgres/pg-database.ts';
import type { DatabaseTarget } from '../config/addresses/database.ts';
import type { Projection } from '../projections/projection.ts';
import type { RunningProjection } from '../projections/runner/runner.ts';
import { startProjection } from '../projections/runner/runner.ts';
import type { ProjectionOptions } from '../projections/runner/runner-state.ts';
import { readProjectionStatuses } from '../projections/runner/statuses.ts';
import type { ProjectionStatus } from '../projections/runner/statuses.ts';
import type { ShutdownStack } from './shutdown-stack.ts';
import type { Positions } from '../projections/runner/checkpoints.ts';
import type { StateTableSql } from '../projections/migrate.ts';

/** A projection gives up a batch without an answer for this long. It holds thousands of rows, and a busy server may need some time. */
const batchAnswerMs = 30_000;

/** What can be read, and what keeps it up to date. A node that only has actors does without. */
export interface ReadSide {
  readonly database: Database;
  readonly positions: Positions;
  readonly caughtUp: CaughtUp;
  readonly projections: readonly Projection[];
  /** Those that this node runs. */
  readonly running: readonly Pick<RunningProjection, 'name' | 'status'>[];
}

/** How far each read model is. Of those that it fills itself a node knows more. @throws {DatabaseUnavailable} @throws {LogUnavailable} */
export async function readStatuses({ database, projections, running: own }: ReadSide, log: EventLog): Promise<readonly ProjectionStatus[]> {
  return own.length > 0 ? Promise.all(own.map((projection) => projection.status())) : readProjectionStatuses(database, log, projections);
}

export interface ReadSidePorts {
  readonly nodeId: string;
  readonly log: EventLog;
  readonly projections: readonly Projection[];
  readonly stateMigrations?: readonly StateTableSql[];
  readonly roles: readonly Role[];
  /** The most connections to PostgreSQL. */
  readonly databaseConnections: number;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly throttle?: Throttle;
  /** Told how many events a projection has just applied. */
  readonly onApplied: (events: number) => void;
  /** No other node serves requests. */
  readonly isAlone: boolean;
  /** Where requests wait in other processes of this node. */
  readonly isAwaited?: CaughtUp['isAwaited'];
  /** This node does not hear the others just now. */
  readonly isCutOff: () => boolean;
  /** Every node reads the tables of this version, or later ones. */
  readonly isClusterUpToDate: () => boolean;
  /** Called when the database is up to date and before anybody is served. */
  readonly beforeServing?: (database: Database, log: EventLog) => Promise<void>;
}

/** Opens the database, brings it up to date, and runs the projections where that is this node's role. @throws {DatabaseUnavailable} with the cure. */
export async function openReadSide(target: DatabaseTarget, ports: ReadSidePorts, stack: ShutdownStack): Promise<ReadSide> {
  const { log, projections, stateMigrations = [], roles, clock, logger } = ports;
  const share = shareConnections(ports);
  const database = await openDatabase(target, { logger, clock, poolSize: share.requests });
  stack.push('database', () => database.close());
  await migrate(database, stateMigrations).catch((cause: unknown) => {
    throw 'url' in target ? explainDatabaseUrlError(cause) : cause;
  });
  // A replay is the cure of rows that are ahead, so a node that only runs jobs takes them.
  if (roles.includes('actors') || roles.includes('projections')) await assertSameHistory(database, log, projections);
  else await assertDatabaseOfLog(database, log.id);
  // A gateway may be there before whoever fills the tables. A replay is the cure of rows of another version too.
  if (roles.length > 0) for (const projection of projections) await ensureLive(database, projection, log.id);
  if (roles.includes('projections') && ports.isClusterUpToDate()) await dropOutdated(database, projections);
  await ports.beforeServing?.(database, log);
  const positions = positionsOf(database, log.id, projections);
  const caughtUp = createCaughtUp({ readModel: positions, clock });
  stack.push('waiting for read models', () => caughtUp.close());
  // Who waits on another node is not known here.
  const isAwaited = ports.isAlone ? (ports.isAwaited ?? caughtUp.isAwaited) : () => true;
  const running = roles.includes('projections')
    ? await startProjections(target, { ...ports, caughtUp, isAwaited, poolSize: share.projections }, stack)
    : [];
  const restore = async () => roles.length > 0 && recreateMissingTables(database, { projections, stateMigrations, logId: log.id, logger });
  const watch = await watchDatabase({ database, clock, logger, caughtUp, projections: running, restore });
  stack.push('watch of the database', () => watch.stop());
  return { database, positions, caughtUp, projections, running };
}

/**
 * One connection listens. Projections have their own, because others see by their name whether this node lives: one each, and one at the least to
 * renew the leases beside.
 */
function shareConnections({ databaseConnections: all, roles, projections }: ReadSidePorts): {
  readonly requests: number;
  readonly projections: number;
} {
  const quarter = Math.max(projections.length + 1, Math.min(2 * projections.length, Math.floor(all / 4)));
  const forProjections = roles.includes('projections') ? quarter : 0;
  return { requests: all - forProjections - 1, projections: forProjections };
}

async function startProjections(
  target: DatabaseTarget,
  ports: ReadSidePorts & Pick<ProjectionOptions, 'isAwaited'> & { readonly caughtUp: CaughtUp; readonly poolSize: number },
  stack: ShutdownStack,
): Promise<RunningProjection[]> {
  const { log, logger, clock, nodeId, poolSize, projections } = ports;
  const own = await openDatabase(target, {
    logger,
    clock,
    applicationName: sessionName(nodeId),
    poolSize,
    idleInTransactionMs: leaseIdleInTransactionMs,
    responseTimeoutMs: batchAnswerMs,
  });
  stack.push('database of the projections', () => own.close());
  return Promise.all(
    projections.map(async (projection) => {
      const started = await startProjection({ ...ports, projection, log, database: own });
      stack.push(`projection ${projection.name}`, () => started.stop());
      return started;
    }),
  );
}
