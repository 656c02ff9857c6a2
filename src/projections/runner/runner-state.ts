import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import type { Database } from '../postgres/database.ts';
import { positionOrNull } from '../../events/position.ts';
import type { Projection, ProjectionName } from '../projection.ts';
import type { Position } from '../../events/position.ts';
import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import { observeDelay } from '../../platform/metrics.ts';
import type { Metrics } from '../../platform/metrics.ts';
import type { Throttle } from '../../platform/throttle.ts';
import type { CaughtUp } from './caught-up.ts';
import type { Checkpoint } from './checkpoints.ts';
import type { Lease } from './lease.ts';
import { lagOf, readProjectionStatus } from './statuses.ts';
import type { ProjectionStatus } from './statuses.ts';
import { eventsIn } from './apply.ts';

export interface ProjectionOptions {
  readonly projection: Projection;
  /** New with each start of a process: no two runners of a projection share it. */
  readonly nodeId: string;
  readonly log: EventLog;
  readonly database: Database;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly caughtUp?: CaughtUp;
  /** Of cleaning up. */
  readonly throttle?: Throttle;
  /** Told how many events each batch applied, for the reports of this node. */
  readonly onApplied?: (events: number) => void;
  /** May a request wait for the rows just now? By default one always may. */
  readonly isAwaited?: (projection: ProjectionName) => boolean;
  /** This node does not hear the others just now. */
  readonly isCutOff?: () => boolean;
}

/** What a runner knows; its states are in runner.ts. */
export interface Runner extends ProjectionOptions {
  readonly stopping: AbortController;
  readonly rate: ReturnType<typeof createRate>;
  lease: Lease | undefined;
  /** The checkpoint as this node claimed it; undefined before. */
  claimed: Checkpoint | undefined;
  /** Every event up to it is applied; null before the first. */
  position: Position | null;
  /** Aborts when the rows have to be looked at again. */
  looking: AbortController;
  /** The event that cannot be applied, or what else keeps rows from being written. Null again when it goes on. */
  stoppedBy: string | null;
  /** How often in a row the database or the log was away. */
  failures: number;
  /** What was away; null again when it goes on. */
  waitsFor: string | null;
}

export function createRunner(options: ProjectionOptions): Runner {
  return {
    ...options,
    logger: options.logger.child({ projection: options.projection.name }),
    stopping: new AbortController(),
    rate: createRate(options.clock),
    lease: undefined,
    claimed: undefined,
    position: null,
    looking: new AbortController(),
    stoppedBy: null,
    failures: 0,
    waitsFor: null,
  };
}

export function standAt(runner: Runner, place: string | null): void {
  runner.position = positionOrNull(runner.log.id, place);
  if (runner.position !== null) runner.caughtUp?.advanced(runner.projection.name, runner.position);
}

/** Returns the number of events. */
export function countApplied(runner: Runner, commits: readonly RecordedCommit[]): number {
  const events = eventsIn(commits);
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

/** What the node that applies the projection tells everybody; of itself, a node knows what is newer. */
export async function statusOf(runner: Runner): Promise<ProjectionStatus> {
  const { database, log, projection, nodeId, rate, stoppedBy } = runner;
  const told = await readProjectionStatus(database, log, projection);
  const waitsFor = told.lagEvents === 0 ? null : runner.waitsFor;
  if (runner.lease === undefined) return { ...told, waitsFor };
  return { ...told, eventsPerSecond: rate.perSecond(), stoppedBy, waitsFor, heldBy: nodeId };
}

/** The lag in the metrics is looked up for each page, since it matters most while the projection stands still. The function that comes back ends that. */
export function showLag(runner: Runner): () => void {
  const { log, metrics, projection } = runner;
  const labels = { projection: projection.name };
  return metrics.beforeScrape(async () => {
    if (runner.lease === undefined) return metrics.projectionLag.remove(labels);
    try {
      const tail = await log.tail();
      metrics.projectionLag.set(labels, await lagOf(log, runner.position, tail?.position));
    } catch {
      // A log that does not answer says nothing new.
    }
  });
}

const windowSeconds = 5;

/** Counts over the last seconds, in a bucket for each. */
export function createRate(clock: Clock): { count(amount: number): void; perSecond(): number } {
  const buckets = new Map<number, number>();
  const second = () => Math.floor(clock.monotonicMs() / 1_000);
  const forget = (now: number) => {
    for (const bucket of buckets.keys()) if (bucket <= now - windowSeconds) buckets.delete(bucket);
  };
  return {
    count: (amount) => {
      const now = second();
      buckets.set(now, (buckets.get(now) ?? 0) + amount);
      forget(now);
    },
    perSecond: () => {
      forget(second());
      let sum = 0;
      for (const amount of buckets.values()) sum += amount;
      return sum / windowSeconds;
    },
  };
}
