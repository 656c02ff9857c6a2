import { createPauser } from '../../platform/throttle.ts';
import type { RecordedCommit } from '../../events/event-log.ts';
import { applyOrHalve, isForRows, writeUpTo } from '../runner/apply.ts';
import { createPredecessorCheck } from '../runner/commit-source.ts';
import type { WriteRows } from '../projection.ts';
import { eventsPerReplayBatchMax, forEachCommit } from './catch-up.ts';
import type { Work } from './catch-up.ts';
import { startLoad } from './shadow.ts';
import type { Shadow } from './shadow.ts';

/** Events of one transaction while people are served: its rows become text in one turn of the event loop. */
const eventsPerGentleLoadMax = 1_024;

export interface LoadOptions extends Work {
  /** Events of one transaction. */
  readonly eventsPerBatch?: number;
  /** What has been written. */
  readonly count: (commits: number, events: number) => void;
}

export type ToLoad = Pick<Shadow, 'projection' | 'held' | 'targetCommit'>;

/** For each shadow: the SQL that ends its load. */
export type AfterLoad = readonly (readonly string[])[];

/**
 * One pass over the log for all shadows, each to its own target. Commits become rows as they come, so that their objects die young: at any time one batch of
 * rows is being written, one waits, and one grows.
 * @throws {CannotApply} @throws {LogCorrupt} @throws {DatabaseUnavailable}
 */
export async function load(shadows: readonly ToLoad[], options: LoadOptions): Promise<AfterLoad> {
  const loads = shadows.map((shadow) => createLoad(shadow, options));
  const furthest = furthestOf(shadows);
  if (furthest > 0) await loadUpTo(furthest, loads, options);
  return loads.map(({ afterLoad }) => afterLoad());
}

export const furthestOf = (shadows: readonly ToLoad[]): number => Math.max(0, ...shadows.map(({ targetCommit }) => targetCommit));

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
    const [commitsOfBatch, eventsOfBatch] = [commits, events];
    commits = 0;
    events = 0;
    const writeAfter = async (before: Promise<void>) => {
      await before;
      await Promise.all(writes.map((write) => write()));
      count(commitsOfBatch, eventsOfBatch);
    };
    writtenBefore = written;
    written = writeAfter(writtenBefore);
    // Seen when it is awaited.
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
        if (events >= eventsPerBatch || (events >= eventsPerGentleLoadMax && throttle.isThrottling())) writeBatch();
        const resting = pauseIfDue();
        if (resting) await resting;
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

/** Of one shadow. `take` hands over the write of what was added since. */
function createLoad({ projection, held, targetCommit }: ToLoad, { log, database, signal, eventsPerBatch }: LoadOptions) {
  const loader = startLoad(projection, held.schema);
  let last: RecordedCommit | undefined;

  async function write(upTo: RecordedCommit, rows: WriteRows): Promise<void> {
    try {
      await writeUpTo(database, held, upTo, rows);
    } catch (cause) {
      if (!isForRows(cause)) throw cause;
      // To name the commit: what was made of it is all that is left here, so it is read again.
      await forEachCommit(log, held.place, upTo.commit, { signal, eventsPerBatch }, (commits) =>
        applyOrHalve(database, held, commits, (some) => {
          const again = startLoad(projection, held.schema);
          for (const commit of some) again.add(commit);
          return again.take();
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
