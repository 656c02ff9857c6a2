import { createPauser } from '../../platform/throttle.ts';
import type { RecordedCommit } from '../../events/event-log.ts';
import { applyOrBisect, isCausedByEvent, writeUpTo } from '../runner/apply.ts';
import { createPredecessorCheck } from '../runner/commit-source.ts';
import type { WriteRows } from '../projection.ts';
import { eventsPerReplayBatchMax, forEachCommit, type ReplayContext } from './catch-up.ts';
import { startLoad, type Shadow } from './shadow.ts';

/** The batch size while throttled. It is smaller because a batch is serialized without yielding to the event loop. */
const eventsPerThrottledLoadMax = 1_024;

export interface LoadOptions extends ReplayContext {
  /** The number of events per transaction. */
  readonly eventsPerBatch?: number;
  /** Called after each batch has been written. */
  readonly count: (commits: number, events: number) => void;
}

export type LoadTarget = Pick<Shadow, 'projection' | 'held' | 'targetCommit'>;

/** The SQL that finishes the load, for each shadow. */
export type AfterLoad = readonly (readonly string[])[];

/**
 * Loads all shadows in one pass over the log, each up to its own target. Commits are converted to rows immediately, so that they are
 * collected in the young generation. Batches are pipelined: one is being written, one is waiting, and one is being filled.
 * @throws {CannotApply}
 * @throws {LogCorrupt}
 * @throws {DatabaseUnavailable}
 */
export async function load(shadows: readonly LoadTarget[], options: LoadOptions): Promise<AfterLoad> {
  const loads = shadows.map((shadow) => createLoad(shadow, options));
  const furthest = highestTargetCommit(shadows);
  if (furthest > 0) await loadUpTo(furthest, loads, options);
  return loads.map(({ afterLoad }) => afterLoad());
}

export const highestTargetCommit = (shadows: readonly LoadTarget[]): number =>
  Math.max(0, ...shadows.map(({ targetCommit }) => targetCommit));

async function loadUpTo(furthest: number, loads: readonly ReturnType<typeof createLoad>[], options: LoadOptions): Promise<void> {
  const { log, signal, count, throttle, clock, eventsPerBatch = eventsPerReplayBatchMax } = options;
  const check = createPredecessorCheck(0);
  const pauseIfDue = createPauser(throttle, clock);
  const reading = new AbortController();
  let reached = 0;
  let commits = 0;
  let events = 0;
  let written: Promise<void> = Promise.resolve();
  let writtenBefore = written;

  const writeBatch = (): void => {
    const writes = loads.map(({ take }) => take());
    const [commitCount, eventCount] = [commits, events];
    commits = 0;
    events = 0;
    const writeAfter = async (before: Promise<void>) => {
      await before;
      await Promise.all(writes.map((write) => write()));
      count(commitCount, eventCount);
    };
    writtenBefore = written;
    written = writeAfter(writtenBefore);
    // Avoid an unhandled rejection. The error is thrown when the promise is awaited.
    written.catch(() => undefined);
  };

  try {
    for await (const batch of log.subscribe('start', AbortSignal.any([reading.signal, signal]))) {
      for (const commit of batch) {
        if (reached >= furthest) break;
        check(commit);
        for (const { add } of loads) add(commit);
        reached = commit.commit;
        commits += 1;
        events += commit.events.length;
        if (events >= eventsPerBatch || (events >= eventsPerThrottledLoadMax && throttle.isThrottling())) writeBatch();
        const pausing = pauseIfDue();
        if (pausing) await pausing;
      }
      await writtenBefore;
      if (reached >= furthest) break;
    }
    signal.throwIfAborted();
    if (reached < furthest) throw new Error('the log was closed before its end was reached');
    if (commits > 0) writeBatch();
  } finally {
    reading.abort();
    await written;
  }
}

/** Creates the loader for one shadow. `take` returns a function that writes the commits added since the previous call. */
function createLoad({ projection, held, targetCommit }: LoadTarget, { log, database, signal, eventsPerBatch }: LoadOptions) {
  const loader = startLoad(projection, held.schema);
  let last: RecordedCommit | undefined;

  async function write(upTo: RecordedCommit, rows: WriteRows): Promise<void> {
    try {
      await writeUpTo(database, held, upTo, rows);
    } catch (cause) {
      if (!isCausedByEvent(cause)) throw cause;
      // Find the commit that caused the error. Only the rows are still in memory, so read the commits again.
      await forEachCommit(log, held.place, upTo.commit, { signal, eventsPerBatch }, (commits) =>
        applyOrBisect(database, held, commits, (subset) => {
          const retryLoader = startLoad(projection, held.schema);
          for (const commit of subset) retryLoader.add(commit);
          return retryLoader.take();
        }),
      );
      throw cause;
    }
  }

  return {
    afterLoad: () => loader.afterLoad(),
    add(commit: RecordedCommit): void {
      if (commit.commit > targetCommit) return;
      loader.add(commit);
      last = commit;
    },
    take(): () => Promise<void> {
      const upTo = last;
      if (upTo === undefined) return () => Promise.resolve();
      last = undefined;
      const rows = loader.take();
      return () => write(upTo, rows);
    },
  };
}
