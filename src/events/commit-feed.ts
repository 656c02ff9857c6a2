import { setImmediate as nextTurn } from 'node:timers/promises';
import { assertOfLog, LogCorrupt, LogEndLost } from './event-log.ts';
import type { RecordedCommit } from './event-log.ts';
import type { LogId } from './ids.ts';
import type { Position } from './position.ts';
import { commitsPerReadMax } from './batches.ts';
import type { SizedCommit } from './batches.ts';
import { createNewestCommits } from './newest-commits.ts';

export interface CommitFeed {
  /** Number of the last commit that subscribers may see; 0 while the log is empty. */
  readonly last: number;
  /** Shows subscribers the commits that follow `last`, without a gap. */
  publish(entries: readonly SizedCommit[]): void;
  /** The port's `subscribe`. */
  subscribe(after: Position | 'start', signal: AbortSignal): AsyncIterable<readonly RecordedCommit[]>;
  /** Ends every subscription. */
  close(): void;
}

export interface CommitFeedOptions {
  readonly logId: LogId;
  readonly last: number;
  /** Reads commits for a subscriber that is behind: from number `from` on, at least one, none after `to`. */
  readonly readCommits: (from: number, to: number) => readonly RecordedCommit[];
  /** For a log that another process writes: the number of its last commit now, and the pause before asking again. */
  readonly poll?: { last(): number; wait(signal: AbortSignal): Promise<void> };
}

/**
 * Serves all subscriptions of a log. Each is only a number: the next commit that it wants.
 * The newest commits come from memory, already decoded, and older ones from the log. So a slow subscriber costs no memory, and a fast one no decoding.
 */
export function createCommitFeed({ logId, readCommits, poll, ...options }: CommitFeedOptions): CommitFeed {
  const newest = createNewestCommits();
  /** One function for each subscription that waits for the next commit. */
  const waiting = new Set<() => void>();
  const closing = new AbortController();
  let last = options.last;

  function wakeAll(): void {
    for (const wake of waiting) wake();
  }

  function published(signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const wake = () => {
        signal.removeEventListener('abort', wake);
        waiting.delete(wake);
        resolve();
      };
      waiting.add(wake);
      signal.addEventListener('abort', wake);
    });
  }

  async function* subscribe(after: Position | 'start', signal: AbortSignal): AsyncGenerator<readonly RecordedCommit[]> {
    if (poll) last = poll.last();
    let next = after === 'start' ? 1 : commitAfter(after, logId, last);
    while (!signal.aborted && !closing.signal.aborted) {
      if (next > last) {
        await (poll?.wait(signal) ?? published(signal));
        if (poll && !closing.signal.aborted) last = poll.last();
        continue;
      }
      const recent = newest.from(next);
      const batch = recent ?? readCommits(next, Math.min(last, next + commitsPerReadMax - 1));
      if (batch[0]?.commit !== next) throw new LogCorrupt(`commit ${next} is missing from the log`);
      next += batch.length;
      yield batch;
      // Reading and decoding never wait, so a subscriber that catches up would keep the event loop for itself.
      if (recent === undefined) await nextTurn();
    }
  }

  return {
    get last() {
      return last;
    },
    publish(entries) {
      for (const entry of entries) newest.add(entry);
      last = entries.at(-1)?.recorded.commit ?? last;
      wakeAll();
    },
    subscribe,
    close() {
      closing.abort();
      wakeAll();
    },
  };
}

function commitAfter(position: Position, logId: LogId, last: number): number {
  assertOfLog(logId, position);
  if (position.commit <= last) return position.commit + 1;
  throw new LogEndLost(position.commit, last);
}
