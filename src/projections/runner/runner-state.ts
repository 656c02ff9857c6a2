import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import type { Database } from '../postgres/database.ts';
import { positionOrNull, type Position } from '../../events/position.ts';
import type { Projection, ProjectionName } from '../projection.ts';
import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import { observeDelay, type Metrics } from '../../platform/metrics.ts';
import type { Throttle } from '../../platform/throttle.ts';
import type { CaughtUp } from './caught-up.ts';
import type { Checkpoint } from './checkpoints.ts';
import type { Lease } from './lease.ts';
import { BatchPause } from './pauses.ts';
import { measureLag, readProjectionStatus, type ProjectionStatus } from './statuses.ts';
import { InitialLoad } from '../initial-load/initial-load.ts';
import { eventCount } from './apply.ts';
import type { BatchTracing } from './batch-tracing.ts';

export interface ProjectionOptions {
  readonly projection: Projection;
  /** Unique to each process start, so no two runners of a projection share it. */
  readonly nodeId: string;
  readonly log: EventLog;
  readonly database: Database;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly tracing?: BatchTracing | undefined;
  readonly caughtUp?: CaughtUp;
  /** The folder in which a restore leaves the snapshots of read models. */
  readonly snapshotDirectory?: string | undefined;
  /** Throttles cleanup steps. */
  readonly throttle?: Throttle;
  /** Called with the number of events in each batch, for this node's throughput reports. */
  readonly onApplied?: (events: number) => void;
  /** Returns whether a request may currently be waiting for the projection. Defaults to always true. */
  readonly hasWaiters?: (projection: ProjectionName) => boolean;
  /** Returns whether this node is partitioned from the cluster. */
  readonly isPartitioned?: () => boolean;
  /** True if this node owns the log, so that no other node can run the projection. */
  readonly isStandalone?: boolean;
}

/** The mutable state of a runner. The state machine itself is in runner.ts. */
export interface Runner extends ProjectionOptions {
  readonly shutdown: AbortController;
  readonly rate: ReturnType<typeof createRate>;
  readonly initialLoad: InitialLoad;
  lease: Lease | undefined;
  /** The checkpoint at the time this node claimed it, or undefined if it has no claim. */
  claimed: Checkpoint | undefined;
  /** The position of the last applied event, or null if there is none. */
  position: Position | null;
  /** Aborted to make the runner reload its checkpoint. */
  resyncing: AbortController;
  /** Aborted to end the pause between two attempts to acquire the lease. */
  waking: AbortController;
  readonly pause: BatchPause;
  /** The error that stopped the projection, or null while it is running. */
  stoppedBy: string | null;
  /** The number of consecutive failures to reach the database or the log. */
  failures: number;
  /** The error message of the unavailable dependency, or null once the runner makes progress again. */
  waitsFor: string | null;
}

export function createRunner(options: ProjectionOptions): Runner {
  const logger = options.logger.child({ projection: options.projection.name });
  return {
    ...options,
    logger,
    initialLoad: new InitialLoad({ ...options, logger }),
    shutdown: new AbortController(),
    rate: createRate(options.clock),
    lease: undefined,
    claimed: undefined,
    position: null,
    resyncing: new AbortController(),
    waking: new AbortController(),
    pause: new BatchPause(options.clock),
    stoppedBy: null,
    failures: 0,
    waitsFor: null,
  };
}

export function setPosition(runner: Runner, place: string | null): void {
  runner.position = positionOrNull(runner.log.id, place);
  if (runner.position !== null) runner.caughtUp?.advanced(runner.projection.name, runner.position);
}

/** Records a successful batch in the status and metrics, and returns its event count. */
export function recordBatch(runner: Runner, commits: readonly RecordedCommit[]): number {
  const events = eventCount(commits);
  runner.failures = 0;
  runner.waitsFor = null;
  runner.stoppedBy = null;
  runner.rate.count(events);
  runner.onApplied?.(events);
  const newest = commits.at(-1);
  if (newest) observeDelay(runner.metrics.projectionSeconds.labels(runner.projection.name), runner.clock.now() - newest.time);
  runner.metrics.projectedEvents.inc({ projection: runner.projection.name }, events);
  return events;
}

/** Returns the status that the lease holder published, with fresher local values if this node is the holder. */
export async function readStatus(runner: Runner): Promise<ProjectionStatus> {
  const { database, log, projection, nodeId, rate, stoppedBy } = runner;
  const published = await readProjectionStatus(database, log, projection);
  const waitsFor = published.lagEvents === 0 ? null : runner.waitsFor;
  // An idle runner learns only at its next renewal that the lease has moved.
  if (runner.lease === undefined || (published.heldBy ?? nodeId) !== nodeId) return { ...published, waitsFor };
  return { ...published, eventsPerSecond: rate.perSecond(), stoppedBy, waitsFor, heldBy: nodeId, loading: runner.initialLoad.progress };
}

/**
 * Measures the lag on every scrape rather than after each batch, because it matters most when the projection is stalled.
 * Returns a function that unregisters the callback.
 */
export function registerMetrics(runner: Runner): () => void {
  const { log, metrics, projection } = runner;
  const labels = { projection: projection.name };
  return metrics.beforeScrape(async () => {
    metrics.projectionActive.set(labels, runner.lease === undefined ? 0 : 1);
    if (runner.lease === undefined) return metrics.projectionLag.remove(labels);
    try {
      const tail = await log.tail();
      metrics.projectionLag.set(labels, await measureLag(log, runner.position, tail?.position));
    } catch {
      // Keep the previous value while the log is unavailable.
    }
  });
}

const windowSeconds = 5;

/** Measures a rate over a sliding window of one-second buckets. */
export function createRate(clock: Clock): { count(amount: number): void; perSecond(): number } {
  const buckets = new Map<number, number>();
  const second = () => Math.floor(clock.monotonicMs() / 1_000);
  const evict = (now: number) => {
    for (const bucket of buckets.keys()) if (bucket <= now - windowSeconds) buckets.delete(bucket);
  };
  return {
    count: (amount) => {
      const now = second();
      buckets.set(now, (buckets.get(now) ?? 0) + amount);
      evict(now);
    },
    perSecond: () => {
      evict(second());
      let sum = 0;
      for (const amount of buckets.values()) sum += amount;
      return sum / windowSeconds;
    },
  };
}
