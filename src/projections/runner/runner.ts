import { LogEndLost, LogUnavailable, type RecordedCommit } from '../../events/event-log.ts';
import { fullSpeed } from '../../platform/throttle.ts';
import { DatabaseUnavailable } from '../postgres/database.ts';
import { isMissingTable } from '../postgres/failures.ts';
import type { ProjectionName } from '../projection.ts';
import { createTableAnalyzer } from './analyze.ts';
import { applyCommits, cleanUpStep, type SchemaWriter } from './apply.ts';
import {
  recordBatch,
  createRunner,
  registerMetrics,
  setPosition,
  readStatus,
  type ProjectionOptions,
  type Runner,
} from './runner-state.ts';
import { openCommitSource } from './commit-source.ts';
import { cleanupPollMs, pauseMsAfter, retryMsAfter } from './pauses.ts';
import { claim, reclaim, ensureLive, FenceLost, findCheckpoint, ProjectionOutdated } from './checkpoints.ts';
import { acquireLease, leaseRenewMs, type Lease } from './lease.ts';
import type { ProjectionStatus } from './statuses.ts';

// A projection turns events into the rows of a read model. It applies every event exactly once, and never skips one:
// - Each transaction writes the rows together with the checkpoint, which is the position of the last applied event.
// - Only the node that claimed the checkpoint most recently can advance it, so a replaced writer is fenced off.
//
// Every node that can run a projection has a runner for it. The runner is a state machine with four states:
//   1. Standby: another node holds the lease.
//   2. Claiming: this node holds the lease, and claims the checkpoint to find out where to resume.
//   3. Following: the runner applies new commits from the log. After a transient error it returns to state 2.
//   4. Stopped: an event cannot be read or applied. The runner keeps the lease, because any other node would fail in the same way.

/** How often a standby runner tries to acquire the lease. */
const leasePollMs = 400;

/** How often a stopped projection retries, in case the cause has been fixed in the database. */
const stoppedRetryMs = 30_000;

/** The maximum number of events per transaction: large enough to amortize the cost of committing, and small enough to finish quickly. */
const eventsPerBatchMax = 4_096;

export interface RunningProjection {
  readonly name: ProjectionName;
  status(): Promise<ProjectionStatus>;
  /** Reloads the checkpoint and resumes from it. Call this when the database may have crashed and lost the latest batches. */
  resync(): void;
  /** Makes a standby runner try to acquire the lease now. */
  wake(): void;
  /** Call this when a request starts to wait for the projection. */
  shortenPause(): void;
  /** Stops the runner after the current batch. */
  stop(): Promise<void>;
}

/**
 * Starts a runner, which keeps the projection up to date whenever it can acquire the lease.
 * @throws {DatabaseOfAnotherLog}
 * @throws {ProjectionOutdated}
 * @throws {DatabaseUnavailable} if the runner cannot start.
 */
export async function startProjection(options: ProjectionOptions): Promise<RunningProjection> {
  const { projection, log, database } = options;
  const runner = createRunner(options);
  await ensureLive(database, projection, log.id);
  runner.lease = await tryAcquireLease(runner);
  const ended = run(runner, runner.lease === undefined ? standBy : await claimAtStartup(runner));
  const unregisterMetrics = registerMetrics(runner);
  return {
    name: projection.name,
    status: () => readStatus(runner),
    resync: () => runner.resyncing.abort(),
    wake: () => runner.waking.abort(),
    shortenPause: () => runner.pause.shorten(),
    stop: async () => {
      runner.shutdown.abort();
      runner.waking.abort();
      unregisterMetrics();
      await ended;
    },
  };
}

/** Errors at startup are thrown to the caller instead of being retried. */
async function claimAtStartup(runner: Runner): Promise<State> {
  try {
    return await claimCheckpoint(runner);
  } catch (cause) {
    await releaseLease(runner);
    throw cause;
  }
}

/** Each state is a function that does the work of that state and returns the next state. */
type State = (runner: Runner) => Promise<State>;

async function run(runner: Runner, first: State): Promise<void> {
  let state = first;
  while (!runner.shutdown.signal.aborted) state = await state(runner).catch((cause: unknown) => handleError(runner, cause));
  await releaseLease(runner);
}

/** State 1, standby: polls for the lease while another node holds it. */
async function standBy(runner: Runner): Promise<State> {
  runner.waking = new AbortController();
  try {
    runner.lease = await tryAcquireLease(runner);
    runner.failures = 0;
    runner.waitsFor = null;
  } catch (cause) {
    runner.waitsFor = cause instanceof Error ? cause.message : String(cause);
    // Log only once per outage.
    if (runner.failures === 0) runner.logger.warn({ error: String(cause) }, 'waiting for the database');
    runner.failures += 1;
  }
  if (runner.lease !== undefined) return claimCheckpoint;
  await runner.clock.sleep(leasePollMs, runner.waking.signal);
  return standBy;
}

function tryAcquireLease(runner: Runner): Promise<Lease | undefined> {
  const { database, projection, nodeId, clock, logger, isPartitioned = () => false } = runner;
  const getReport = () => ({ eventsPerSecond: runner.rate.perSecond(), stoppedBy: runner.stoppedBy });
  return acquireLease({
    database,
    projection: projection.schema,
    version: projection.version,
    nodeId,
    clock,
    logger,
    isStandalone: runner.isStandalone,
    getReport,
    isPartitioned,
  });
}

/** State 2, claiming: claims the checkpoint, which fences off earlier writers and gives the position to resume from. */
async function claimCheckpoint(runner: Runner): Promise<State> {
  const { database, projection, log, nodeId, claimed } = runner;
  runner.resyncing = new AbortController();
  runner.claimed =
    claimed === undefined
      ? await claim(database, projection, log.id, nodeId)
      : await reclaim(database, projection, log.id, nodeId, claimed);
  if (runner.claimed === undefined) {
    await runner.lease!.report();
    if (!runner.lease!.lost.aborted) runner.logger.warn({}, 'another process has claimed this projection');
    return stepDown;
  }
  setPosition(runner, runner.claimed.place);
  return loadIfEmpty;
}

/** The end of state 2: fills an empty read model from a snapshot or with the bulk loader. */
async function loadIfEmpty({ initialLoad, claimed, shutdown, lease, resyncing }: Runner): Promise<State> {
  const interrupted = AbortSignal.any([shutdown.signal, lease!.lost, resyncing.signal]);
  if (!(await initialLoad.run(claimed!, interrupted))) return follow;
  return lease!.lost.aborted ? stepDown : claimCheckpoint;
}

/** State 3, following: applies commits from the log for as long as this node holds the lease. */
async function follow(runner: Runner): Promise<State> {
  const { projection, database, log, clock, resyncing, throttle = fullSpeed, hasWaiters = () => true } = runner;
  const interrupted = AbortSignal.any([runner.shutdown.signal, runner.lease!.lost, resyncing.signal]);
  const { epoch, place } = runner.claimed!;
  const writer: SchemaWriter = { schema: projection.schema, epoch, place };
  const source = openCommitSource(log, runner.position ?? 'start', { readAheadEvents: 2 * eventsPerBatchMax, signal: interrupted });
  const analyzeGrownTables = createTableAnalyzer(database, projection.schema, runner.logger);
  const cleanupTrigger = projection.cleanUp?.trigger;
  let isClean = cleanupTrigger === undefined;
  let nextCleanupAt = 0;
  try {
    for (;;) {
      const now = clock.monotonicMs();
      if (!isClean && now >= nextCleanupAt) {
        isClean = !(await cleanUpStep(database, projection, writer));
        nextCleanupAt = clock.monotonicMs() + throttle.pauseMsAfter(clock.monotonicMs() - now);
      }
      // Cleanup runs at most one step per batch. While no events are waiting, it continues at the throttled rate. New events cut the pause
      // short.
      if (!isClean && source.waiting() === 0 && !interrupted.aborted) {
        if (nextCleanupAt > clock.monotonicMs()) await clock.sleep(cleanupPollMs, interrupted);
        continue;
      }
      const commits = await source.take(eventsPerBatchMax);
      if (commits === undefined) return resyncing.signal.aborted ? claimCheckpoint : stepDown;
      if (cleanupTrigger !== undefined && commits.some((commit) => commit.events.some(({ type }) => type === cleanupTrigger)))
        isClean = false;
      const events = await apply(runner, writer, commits);
      await analyzeGrownTables(events);
      if (source.waiting() < eventsPerBatchMax)
        await runner.pause.wait(() => pauseMsAfter(projection, events, hasWaiters(projection.name)), interrupted);
    }
  } finally {
    source.close();
  }
}

async function apply(runner: Runner, writer: SchemaWriter, commits: readonly RecordedCommit[]): Promise<number> {
  const { projection, database } = runner;
  const recordSpans = runner.tracing?.startBatch(projection.name, commits);
  try {
    await applyCommits(database, projection, writer, commits, runner.logger);
  } catch (cause) {
    // Part of the batch may have been applied, so record the progress. The position is unknown, however, if the database is unavailable or
    // another writer has moved the checkpoint.
    if (!(cause instanceof DatabaseUnavailable || cause instanceof FenceLost)) setPosition(runner, writer.place);
    throw cause;
  }
  recordSpans?.();
  setPosition(runner, writer.place);
  return recordBatch(runner, commits);
}

async function handleError(runner: Runner, cause: unknown): Promise<State> {
  const { logger, clock, lease } = runner;
  if (lease === undefined || lease.lost.aborted || runner.shutdown.signal.aborted) return stepDown;
  if (cause instanceof FenceLost) {
    logger.info({}, 'another process has changed the checkpoint; reloading it');
    return claimCheckpoint;
  }
  if (cause instanceof ProjectionOutdated) {
    logger.warn({ error: cause.message }, 'read model belongs to a different version of this projection');
    return stepDown;
  }
  if (cause instanceof DatabaseUnavailable || cause instanceof LogUnavailable) {
    const pauseMs = retryMsAfter(runner.failures);
    runner.failures += 1;
    runner.waitsFor = cause.message;
    logger.warn({ error: cause.message, pauseMs }, 'waiting for the database or the log');
    await clock.sleep(pauseMs, AbortSignal.any([runner.shutdown.signal, lease.lost]));
    return claimCheckpoint;
  }
  const remedy = isMissingTable(cause) ? `: run "npx starling replay ${runner.projection.name}"` : '';
  const reason = `${cause instanceof Error ? cause.message : String(cause)}${remedy}`;
  if (reason !== runner.stoppedBy) logger.error({ error: reason }, 'projection stopped: an event cannot be read or applied');
  runner.stoppedBy = reason;
  return cause instanceof LogEndLost ? stoppedPastEnd : stopped;
}

/** State 4, stopped: waits until a replay swaps in a new read model, `resync` is called, or the periodic retry is due. */
async function stopped(runner: Runner, isFixed = async () => false): Promise<State> {
  const { database, projection, clock, claimed } = runner;
  const lease = runner.lease!;
  const interrupted = AbortSignal.any([runner.shutdown.signal, lease.lost, runner.resyncing.signal]);
  await lease.report();
  const isSwapped = () =>
    findCheckpoint(database, projection.schema).then(
      (checkpoint) => checkpoint?.epoch !== claimed?.epoch,
      () => false,
    );
  const retryAt = clock.monotonicMs() + stoppedRetryMs;
  while (clock.monotonicMs() < retryAt) {
    await clock.sleep(leaseRenewMs, interrupted);
    if (!interrupted.aborted && !(await isSwapped()) && !(await isFixed())) continue;
    runner.stoppedBy = null;
    break;
  }
  return claimCheckpoint;
}

/**
 * State 4 when the checkpoint is past the end of the log. Also resumes if the missing commits reappear, as when newer disks are reattached.
 */
function stoppedPastEnd(runner: Runner): Promise<State> {
  const { log, position } = runner;
  const hasLogRecovered = () =>
    log.commitAt(position!).then(
      (found) => found !== undefined,
      () => false,
    );
  return stopped(runner, hasLogRecovered);
}

/** Releases the lease and returns to standby. The pause prevents a busy loop when the log has been closed. */
async function stepDown(runner: Runner): Promise<State> {
  await releaseLease(runner);
  await runner.clock.sleep(leasePollMs, runner.shutdown.signal);
  return standBy;
}

async function releaseLease(runner: Runner): Promise<void> {
  const { lease } = runner;
  if (lease === undefined) return;
  runner.lease = undefined;
  runner.claimed = undefined;
  runner.caughtUp?.leaseReleased(runner.projection.name);
  await lease.release();
}
