import type { Clock } from '../../platform/clock.ts';
import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import { unpackPosition } from '../../events/position.ts';
import { createPauser, type Throttle } from '../../platform/throttle.ts';
import type { Database } from '../postgres/database.ts';
import { applyCommits } from '../runner/apply.ts';
import { openCommitSource } from '../runner/commit-source.ts';
import type { Shadow } from './shadow.ts';

/** The maximum number of events per replay transaction. Larger batches would only stay in memory for longer before being written. */
export const eventsPerReplayBatchMax = 4_096;

/** The batch size while throttled. It is smaller because a batch is converted to rows without yielding to the event loop. */
const eventsPerThrottledBatchMax = 256;

export const batchSizeFor = (throttle: Throttle) => (throttle.isThrottling() ? eventsPerThrottledBatchMax : undefined);

/** The dependencies of long-running work on shadow schemas. */
export interface ReplayContext {
  readonly throttle: Throttle;
  readonly clock: Clock;
  readonly log: EventLog;
  readonly database: Database;
  readonly signal: AbortSignal;
}

/** Applies the log up to its current end, and repeats as long as each pass at least halves the lag. The swap applies the remainder. */
export async function catchUp(shadows: readonly Pick<Shadow, 'projection' | 'held'>[], context: ReplayContext): Promise<void> {
  const { log, database, clock, throttle, signal } = context;
  const pauseIfDue = createPauser(throttle, clock);
  const tail = async () => (await log.tail())?.position.commit ?? 0;
  for (let end = await tail(), previousLag = Infinity; ;) {
    for (const { projection, held } of shadows)
      await forEachCommit(log, held.place, end, { signal, eventsPerBatch: batchSizeFor(throttle) }, async (commits) => {
        await applyCommits(database, projection, held, commits);
        await pauseIfDue();
      });
    const lag = (await tail()) - end;
    if (lag <= eventsPerThrottledBatchMax || lag > previousLag / 2) return;
    [end, previousLag] = [end + lag, lag];
  }
}

/**
 * Passes the commits after `place` and up to `targetCommit` to `work`, in order and in batches, reading ahead.
 * @throws if the log closes first.
 */
export async function forEachCommit(
  log: EventLog,
  place: string | null,
  targetCommit: number,
  { signal, eventsPerBatch = eventsPerReplayBatchMax }: { signal: AbortSignal; eventsPerBatch?: number | undefined },
  work: (commits: readonly RecordedCommit[]) => Promise<void>,
): Promise<void> {
  let reached = place === null ? 0 : unpackPosition(log.id, place).commit;
  if (reached >= targetCommit) return;
  const source = openCommitSource(log, place === null ? 'start' : unpackPosition(log.id, place), {
    readAheadEvents: 2 * eventsPerBatch,
    signal,
  });
  try {
    while (reached < targetCommit) {
      const taken = await source.take(eventsPerBatch);
      signal.throwIfAborted();
      if (taken === undefined) throw new Error('the log was closed before its end was reached');
      const commits = taken.at(-1)!.commit <= targetCommit ? taken : taken.filter(({ commit }) => commit <= targetCommit);
      if (commits.length > 0) await work(commits);
      reached = taken.at(-1)!.commit;
    }
  } finally {
    source.close();
  }
}
