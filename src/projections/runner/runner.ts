import { LogEndLost, LogUnavailable } from '../../events/event-log.ts';
import type { RecordedCommit } from '../../events/event-log.ts';
import { fullSpeed } from '../../platform/throttle.ts';
import { DatabaseUnavailable } from '../postgres/database.ts';
import type { ProjectionName } from '../projection.ts';
import { applyCommits, cleanUpStep } from './apply.ts';
import { countApplied, createRunner, showLag, standAt, statusOf } from './runner-state.ts';
import { openCommitSource } from './commit-source.ts';
import { rest, pauseMsAfter, retryMsAfter } from './pauses.ts';
import type { Held } from './apply.ts';
import type { ProjectionOptions, Runner } from './runner-state.ts';
import { claim, claimAgain, ensureLive, FenceLost, findCheckpoint, ProjectionOutdated } from './checkpoints.ts';
import { acquireLease, leaseRenewMs } from './lease.ts';
import type { Lease } from './lease.ts';
import type { ProjectionStatus } from './statuses.ts';

// A projection turns the events of the log into rows, each event exactly once: a transaction writes rows together with the checkpoint, which says how
// far they go, and only the node that claimed the checkpoint last can move it. Nothing is ever skipped.
//
// Each node that may apply a projection has a runner for it, which is in one of four states:
//   1. Standing by: another node has the lease.
//   2. Looking: this node has the lease, and finds out where the rows stand.
//   3. Following: it applies what the log brings. After any trouble it looks again.
//   4. Stopped: an event cannot be read or applied. It keeps the lease, since other nodes would fare no better.

/** How often a node that stands by asks for the lease. */
const leasePollMs = 400;

/** How often a projection that has stopped tries again by itself: what stopped it may have been cured in the database. */
const stoppedRetryMs = 30_000;

/** Events of one transaction: many share the cost of a commit, and a batch still takes only moments. */
const eventsPerBatchMax = 4_096;

export interface RunningProjection {
  readonly name: ProjectionName;
  status(): Promise<ProjectionStatus>;
  /** The database may have crashed and lost the last batches: looks where the rows stand, and goes on from there. */
  lookAgain(): void;
  /** Lets a running batch finish. */
  stop(): Promise<void>;
}

/**
 * Keeps the projection up with the log whenever its lease is free, until stopped.
 * @throws {DatabaseOfAnotherLog} @throws {ProjectionOutdated} @throws {DatabaseUnavailable} when it cannot even begin.
 */
export async function startProjection(options: ProjectionOptions): Promise<RunningProjection> {
  const { projection, log, database } = options;
  const runner = createRunner(options);
  await ensureLive(database, projection, log.id);
  runner.lease = await askForLease(runner);
  const ended = run(runner, runner.lease === undefined ? standBy : await lookAtFirst(runner));
  const hideLag = showLag(runner);
  return {
    name: projection.name,
    status: () => statusOf(runner),
    lookAgain: () => runner.looking.abort(),
    stop: async () => {
      runner.stopping.abort();
      hideLag();
      await ended;
    },
  };
}

/** What is wrong from the beginning is thrown, and not waited for. */
async function lookAtFirst(runner: Runner): Promise<State> {
  try {
    return await look(runner);
  } catch (cause) {
    await giveUpLease(runner);
    throw cause;
  }
}

/** Does the work of a state, and returns the next one. */
type State = (runner: Runner) => Promise<State>;

async function run(runner: Runner, first: State): Promise<void> {
  let state = first;
  while (!runner.stopping.signal.aborted) state = await state(runner).catch((cause: unknown) => afterTrouble(runner, cause));
  await giveUpLease(runner);
}

/** 1. Standing by: another node has the lease. */
async function standBy(runner: Runner): Promise<State> {
  try {
    runner.lease = await askForLease(runner);
    runner.failures = 0;
    runner.waitsFor = null;
  } catch (cause) {
    runner.waitsFor = cause instanceof Error ? cause.message : String(cause);
    // Said once, however long it takes.
    if (runner.failures === 0) runner.logger.warn({ error: String(cause) }, 'waiting for the database');
    runner.failures += 1;
  }
  if (runner.lease !== undefined) return look;
  await runner.clock.sleep(leasePollMs, runner.stopping.signal);
  return standBy;
}

function askForLease(runner: Runner): Promise<Lease | undefined> {
  const { database, projection, nodeId, clock, logger, isCutOff = () => false } = runner;
  const describe = () => ({ eventsPerSecond: runner.rate.perSecond(), stoppedBy: runner.stoppedBy });
  return acquireLease({
    database,
    projection: projection.schema,
    version: projection.version,
    nodeId,
    clock,
    logger,
    describe,
    isCutOff,
  });
}

/** 2. Looking: where do the rows stand, and may this node go on with them? */
async function look(runner: Runner): Promise<State> {
  const { database, projection, log, nodeId, claimed } = runner;
  runner.looking = new AbortController();
  runner.claimed =
    claimed === undefined
      ? await claim(database, projection, log.id, nodeId)
      : await claimAgain(database, projection, log.id, nodeId, claimed);
  if (runner.claimed === undefined) {
    runner.logger.warn({}, 'another process has claimed this projection');
    return leave;
  }
  standAt(runner, runner.claimed.place);
  return follow;
}

/** 3. Following: applies what the log brings, while this node has the lease. */
async function follow(runner: Runner): Promise<State> {
  const { projection, database, log, clock, looking, throttle = fullSpeed, isAwaited = () => true } = runner;
  const until = AbortSignal.any([runner.stopping.signal, runner.lease!.lost, looking.signal]);
  const { epoch, place } = runner.claimed!;
  const held: Held = { schema: projection.schema, epoch, place };
  const source = openCommitSource(log, runner.position ?? 'start', { readAheadEvents: 2 * eventsPerBatchMax, signal: until });
  const { after } = projection.cleanUp ?? {};
  let isClean = after === undefined;
  let cleanAt = 0;
  try {
    for (;;) {
      const now = clock.monotonicMs();
      if (!isClean && now >= cleanAt) {
        isClean = !(await cleanUpStep(database, projection, held));
        cleanAt = clock.monotonicMs() + throttle.pauseMsAfter(clock.monotonicMs() - now);
      }
      // At most one step for each batch, and one after the other where nothing waits. Events end the rest between two.
      if (!isClean && source.waiting() === 0 && !until.aborted) {
        const restMs = cleanAt - clock.monotonicMs();
        await rest(projection, clock, () => (source.waiting() === 0 ? restMs : 0), until);
        continue;
      }
      const commits = await source.take(eventsPerBatchMax);
      if (commits === undefined) return looking.signal.aborted ? look : leave;
      if (after !== undefined && commits.some((commit) => commit.events.some(({ type }) => type === after))) isClean = false;
      const events = await apply(runner, held, commits);
      if (source.waiting() < eventsPerBatchMax)
        await rest(projection, clock, () => pauseMsAfter(projection, events, isAwaited(projection.name)), until);
    }
  } finally {
    source.close();
  }
}

async function apply(runner: Runner, held: Held, commits: readonly RecordedCommit[]): Promise<number> {
  const { projection, database } = runner;
  try {
    await applyCommits(database, projection, held, commits);
  } catch (cause) {
    // A part may have been applied. But nothing is known of a database that is away, nor of a checkpoint that others have moved.
    if (!(cause instanceof DatabaseUnavailable || cause instanceof FenceLost)) standAt(runner, held.place);
    throw cause;
  }
  standAt(runner, held.place);
  return countApplied(runner, commits);
}

async function afterTrouble(runner: Runner, cause: unknown): Promise<State> {
  const { logger, clock, lease } = runner;
  if (lease === undefined || lease.lost.aborted || runner.stopping.signal.aborted) return leave;
  if (cause instanceof FenceLost) {
    logger.info({}, 'the checkpoint has moved');
    return look;
  }
  if (cause instanceof ProjectionOutdated) {
    logger.warn({ error: cause.message }, 'the rows are for another version of this code');
    return leave;
  }
  if (cause instanceof DatabaseUnavailable || cause instanceof LogUnavailable) {
    const pauseMs = retryMsAfter(runner.failures);
    runner.failures += 1;
    runner.waitsFor = cause.message;
    logger.warn({ error: cause.message, pauseMs }, 'waiting for the database or the log');
    await clock.sleep(pauseMs, AbortSignal.any([runner.stopping.signal, lease.lost]));
    return look;
  }
  const reason = cause instanceof Error ? cause.message : String(cause);
  if (reason !== runner.stoppedBy) logger.error({ error: reason }, 'the projection has stopped: an event cannot be read or applied');
  runner.stoppedBy = reason;
  return cause instanceof LogEndLost ? stoppedPastEnd : stopped;
}

/** 4. Stopped: until a replay swaps other rows in, or the database was away. Now and then it tries again by itself. */
async function stopped(runner: Runner, isCured = async () => false): Promise<State> {
  const { database, projection, clock, claimed } = runner;
  const lease = runner.lease!;
  const until = AbortSignal.any([runner.stopping.signal, lease.lost, runner.looking.signal]);
  await lease.report();
  const isSwapped = () =>
    findCheckpoint(database, projection.schema).then(
      (now) => now?.epoch !== claimed?.epoch,
      () => false,
    );
  const retryAt = clock.monotonicMs() + stoppedRetryMs;
  while (clock.monotonicMs() < retryAt) {
    await clock.sleep(leaseRenewMs, until);
    if (!until.aborted && !(await isSwapped()) && !(await isCured())) continue;
    runner.stoppedBy = null;
    break;
  }
  return look;
}

/** The same while the log ends before the rows do. Its servers may get their newer disks back. */
function stoppedPastEnd(runner: Runner): Promise<State> {
  const { log, position } = runner;
  const isBack = () =>
    log.commitAt(position!).then(
      (found) => found !== undefined,
      () => false,
    );
  return stopped(runner, isBack);
}

/** Back to standing by. The pause keeps a runner whose log has closed from turning in circles. */
async function leave(runner: Runner): Promise<State> {
  await giveUpLease(runner);
  await runner.clock.sleep(leasePollMs, runner.stopping.signal);
  return standBy;
}

async function giveUpLease(runner: Runner): Promise<void> {
  const { lease } = runner;
  if (lease === undefined) return;
  runner.lease = undefined;
  runner.claimed = undefined;
  runner.caughtUp?.moved(runner.projection.name);
  await lease.release();
}
