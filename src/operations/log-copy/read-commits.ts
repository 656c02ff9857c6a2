import { LogUnavailable, type EventLog, type RecordedCommit } from '../../events/event-log.ts';
import type { Position } from '../../events/position.ts';

/**
 * Batches of the commits after `after`, up to and including number `last`.
 * @throws {LogCorrupt}
 * @throws {LogUnavailable}
 */
export async function* readCommits(
  log: EventLog,
  after: Position | 'start',
  last: number,
  signal: AbortSignal,
): AsyncGenerator<readonly RecordedCommit[]> {
  if (last <= (after === 'start' ? 0 : after.commit)) return;
  const finished = new AbortController();
  try {
    for await (const batch of log.subscribe(after, AbortSignal.any([signal, finished.signal]))) {
      const reached = batch.at(-1)!.commit >= last;
      const inRange = reached ? batch.filter(({ commit }) => commit <= last) : batch;
      if (inRange.length > 0) yield inRange;
      if (reached) return;
    }
    signal.throwIfAborted();
    throw new LogUnavailable('the log was closed while it was being read');
  } finally {
    finished.abort();
  }
}

export async function* iterateCommits(log: EventLog, last: number, signal: AbortSignal): AsyncGenerator<RecordedCommit, undefined> {
  for await (const batch of readCommits(log, 'start', last, signal)) yield* batch;
  return undefined;
}
