import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import { advancing, explainFence, FenceLost } from './checkpoints.ts';
import { DatabaseUnavailable, runAll } from '../postgres/database.ts';
import type { Database, Session } from '../postgres/database.ts';
import { placeOfEvent, positionOrNull } from '../../events/position.ts';
import type { Projection, ProjectionName, SchemaName, WriteRows } from '../projection.ts';
import type { Position } from '../../events/position.ts';
import { LogCorrupt } from '../../events/event-log.ts';
import type { StreamName } from '../../events/ids.ts';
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

/** An event could not be turned into rows; everything before it has been. */
export class CannotApply extends Error {
  readonly code = 'CANNOT_APPLY';
  override readonly name = 'CannotApply';
}

/** The right to write to a schema, and how far it has got. */
export interface Held {
  readonly schema: SchemaName;
  readonly epoch: string;
  place: string | null;
}

/** @throws {CannotApply} @throws {FenceLost} @throws {DatabaseUnavailable} */
export function applyCommits(database: Database, projection: Projection, held: Held, commits: readonly RecordedCommit[]): Promise<void> {
  return applyOrHalve(database, held, commits, (some) => (session) => projection.write(session, held.schema, some));
}

/** So many rows PostgreSQL expects of an array that it does not know. */
const smallBatchEvents = 10;

/** Writes the rows of all commits up to `last`, in one transaction with the checkpoint. */
export async function writeUpTo(database: Database, held: Held, last: RecordedCommit, write: WriteRows, isSmall = false): Promise<void> {
  const to = String(placeOfEvent(last.commit, last.events.length - 1));
  await whileHeld(database, held, to, isSmall, write);
  held.place = to;
}

/** Returns false when nothing is left to clean up. @throws {FenceLost} @throws {DatabaseUnavailable} */
export async function cleanUpStep(database: Database, { cleanUp }: Projection, held: Held): Promise<boolean> {
  if (cleanUp === undefined || held.place === null) return false;
  return whileHeld(database, held, held.place, false, (session) => cleanUp.step(session, held.schema));
}

function whileHeld<T>(database: Database, held: Held, to: string, isSmall: boolean, work: (session: Session) => Promise<T>): Promise<T> {
  return database
    .transaction({ synchronousCommit: false, deferring: true, isSmall }, async (session) => {
      await runAll(session, [advancing(held, held.place, to)]);
      return work(session);
    })
    .catch((cause: unknown) => explainFence(held.schema, cause));
}

/** If commits cannot be applied together they are applied in halves, so that everything before the culprit is there and the culprit has a name. */
export async function applyOrHalve(
  database: Database,
  held: Held,
  commits: readonly RecordedCommit[],
  rowsOf: (commits: readonly RecordedCommit[]) => WriteRows,
): Promise<void> {
  const last = commits.at(-1)!;
  try {
    await writeUpTo(database, held, last, rowsOf(commits), eventsIn(commits) <= smallBatchEvents);
  } catch (cause) {
    if (!isForRows(cause)) throw cause;
    if (commits.length === 1) {
      const types = [...new Set(last.events.map(({ type }) => type))].join(', ');
      throw new CannotApply(
        `commit ${last.commit} of ${last.stream} (${types}): ${cause instanceof Error ? cause.message : String(cause)}`,
        { cause },
      );
    }
    const half = Math.ceil(commits.length / 2);
    await applyOrHalve(database, held, commits.slice(0, half), rowsOf);
    await applyOrHalve(database, held, commits.slice(half), rowsOf);
  }
}

const eventsIn = (commits: readonly RecordedCommit[]) => commits.reduce((sum, { events }) => sum + events.length, 0);

/** The event is to blame: PostgreSQL refuses its data (SQLSTATE classes 22 and 23), or our code fails on it. All else may pass, as a missing right. */
export function isForRows(cause: unknown): boolean {
  if (cause instanceof FenceLost || cause instanceof DatabaseUnavailable || cause instanceof CannotApply) return false;
  const code = String((cause as { readonly code?: unknown } | undefined)?.code);
  return !/^[0-9A-Z]{5}$/.test(code) || /^2[23]/.test(code);
}

/** Commits of the log, read ahead within a bound while the ones before are applied. */
export interface CommitSource {
  /**
   * All that has arrived, up to about `eventsMax` events and at least one commit; waits when there is none. Undefined at the end: closed, aborted,
   * or the log has closed. What the subscription throws is thrown here, after the commits before it.
   */
  take(eventsMax: number): Promise<readonly RecordedCommit[] | undefined>;
  /** Events that wait to be taken. */
  waiting(): number;
  close(): void;
}

export function openCommitSource(
  log: EventLog,
  after: Position | 'start',
  options: { readAheadEvents: number; signal: AbortSignal },
): CommitSource {
  const closing = new AbortController();
  const signal = AbortSignal.any([closing.signal, options.signal]);
  const check = createPredecessorCheck(after === 'start' ? 0 : after.commit);
  let arrived: RecordedCommit[] = [];
  let waiting = 0;
  let ended = false;
  let failure: unknown;
  let wakeTaker = () => {};
  let wakeReader = () => {};
  const wakeBoth = () => {
    wakeTaker();
    wakeReader();
  };
  signal.addEventListener('abort', wakeBoth, { once: true });

  const readAhead = async () => {
    try {
      for await (const batch of log.subscribe(after, signal)) {
        for (const commit of batch) {
          check(commit);
          arrived.push(commit);
          waiting += commit.events.length;
        }
        wakeTaker();
        while (waiting >= options.readAheadEvents && !signal.aborted) await new Promise<void>((resolve) => (wakeReader = resolve));
      }
    } catch (cause) {
      failure = cause;
    }
    ended = true;
    wakeTaker();
  };
  void readAhead();

  return {
    take: async (eventsMax) => {
      while (arrived.length === 0 && !ended && !signal.aborted) await new Promise<void>((resolve) => (wakeTaker = resolve));
      if (signal.aborted) return undefined;
      if (arrived.length === 0) {
        if (failure !== undefined) throw failure;
        return undefined;
      }
      let events = 0;
      let count = 0;
      do {
        events += arrived[count]!.events.length;
        count += 1;
      } while (count < arrived.length && events + arrived[count]!.events.length <= eventsMax);
      const taken = arrived;
      arrived = count === taken.length ? [] : taken.splice(count);
      waiting -= events;
      wakeReader();
      return taken;
    },
    waiting: () => waiting,
    close: () => {
      closing.abort();
      signal.removeEventListener('abort', wakeBoth);
    },
  };
}

/** Streams whose last commit a projection remembers, to notice that one is missing: about 150 bytes each. */
export const chainCheckStreamsMax = 100_000;

/**
 * Checks that no commit is missing from a subscription: each names its predecessor in its stream, which must be the last one seen there, or lie
 * before the subscription began. Remembers so many streams; one that was forgotten is taken up again unchecked.
 * The check throws LogCorrupt, naming the commit; what came before it is sound.
 */
export function createPredecessorCheck(startedAfter: number): (commit: RecordedCommit) => void {
  const last = new Map<StreamName, number>();
  // A new iterator would pass over all that was deleted, each time.
  let byAge: Iterator<[StreamName, number], undefined> | undefined;
  let forgotten = startedAfter;
  return ({ stream, commit, predecessor }) => {
    const known = last.get(stream);
    const broken = known === undefined ? predecessor !== null && predecessor > forgotten : predecessor !== known;
    if (broken) {
      throw new LogCorrupt(
        `commit ${commit} of ${stream} follows ${predecessor ?? 'none'}, but the last one seen there is ${known ?? 'none'}: a commit is missing`,
      );
    }
    last.set(stream, commit);
    if (last.size > chainCheckStreamsMax) {
      const oldest = (byAge ??= last.entries()).next().value;
      last.delete(oldest![0]);
      forgotten = Math.max(forgotten, oldest![1]);
    }
  };
}

// Under load, batches of a few milliseconds cost far less than a transaction for each commit: so a projection rests after a batch, and the next one
// gathers. What comes after a rest is not delayed.

/** People do not notice such a delay. */
const usualRestMs: NonNullable<Projection['restMs']> = { min: 3, max: 25 };

/** A larger batch than this for each millisecond of the rest makes it longer: among a hundred, an event costs a third less than among thirty. */
const eventsPerRestMs = 2;

/** The same while a request may wait for the rows: only an import or a catch-up has as many events. */
const eventsPerRestMsAwaited = 16;

/** By the size of the batch, since the time that it took depends on everything else that the machine does. */
export function restMsAfter({ restMs = usualRestMs }: Pick<Projection, 'restMs'>, eventsOfBatch: number, isAwaited: boolean): number {
  if (!isAwaited && restMs.unawaited !== undefined) return restMs.unawaited;
  const eventsPerMs = isAwaited ? eventsPerRestMsAwaited : eventsPerRestMs;
  return Math.min(restMs.max, Math.max(restMs.min, eventsOfBatch / eventsPerMs));
}

/** In steps as long as the shortest rest. `ms` is asked again after each: a request may have come that waits for the rows. */
export async function rest({ restMs = usualRestMs }: Pick<Projection, 'restMs'>, clock: Clock, ms: () => number, until: AbortSignal) {
  for (let restedMs = 0; restedMs < ms() && !until.aborted; restedMs += restMs.min) await clock.sleep(restMs.min, until);
}

/** First and longest pause before a database or a log that is away is tried again. */
const retryMs = 50;
const retryMaxMs = 500;

/** `failures`: in a row. */
export function retryMsAfter(failures: number): number {
  return Math.min(retryMs * 2 ** failures, retryMaxMs);
}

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
  return metrics.beforePage(async () => {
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
