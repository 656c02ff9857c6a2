import type { Clock } from '../../platform/clock.ts';
import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import { positionOf } from '../../events/position.ts';
import { createPauser } from '../../platform/throttle.ts';
import type { Throttle } from '../../platform/throttle.ts';
import type { Database } from '../postgres/database.ts';
import { applyCommits } from '../runner/apply.ts';
import { openCommitSource } from '../runner/commit-source.ts';
import type { Shadow } from './shadow.ts';

/** Events of one transaction of a replay: more would only grow old in memory before they are written. */
export const eventsPerReplayBatchMax = 4_096;

/** The same while people are served: its rows are made in one turn of the event loop. */
const eventsPerGentleBatchMax = 256;

export const batchAt = (throttle: Throttle) => (throttle.isThrottling() ? eventsPerGentleBatchMax : undefined);

/** What long work on shadows needs. */
export interface Work {
  readonly throttle: Throttle;
  readonly clock: Clock;
  readonly log: EventLog;
  readonly database: Database;
  readonly signal: AbortSignal;
}

/** Applies the log to its end, and again while each pass halves what is left. The swap applies the rest. */
export async function catchUp(shadows: readonly Pick<Shadow, 'projection' | 'held'>[], work: Work): Promise<void> {
  const { log, database, clock, throttle, signal } = work;
  const pauseIfDue = createPauser(throttle, clock);
  const tail = async () => (await log.tail())?.position.commit ?? 0;
  for (let end = await tail(), before = Infinity; ;) {
    for (const { projection, held } of shadows)
      await forEachCommit(log, held.place, end, { signal, eventsPerBatch: batchAt(throttle) }, async (commits) => {
        await applyCommits(database, projection, held, commits);
        await pauseIfDue();
      });
    const left = (await tail()) - end;
    if (left <= eventsPerGentleBatchMax || left > before / 2) return;
    [end, before] = [end + left, left];
  }
}

/** Hands over every commit after `place` up to `targetCommit`, in order and in large batches, reading ahead. @throws when the log ends before. */
export async function forEachCommit(
  log: EventLog,
  place: string | null,
  targetCommit: number,
  { signal, eventsPerBatch = eventsPerReplayBatchMax }: { signal: AbortSignal; eventsPerBatch?: number | undefined },
  work: (commits: readonly RecordedCommit[]) => Promise<void>,
): Promise<void> {
  let reached = place === null ? 0 : positionOf(log.id, place).commit;
  if (reached >= targetCommit) return;
  const source = openCommitSource(log, place === null ? 'start' : positionOf(log.id, place), {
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
