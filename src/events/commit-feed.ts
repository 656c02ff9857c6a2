import { setImmediate as nextTurn } from 'node:timers/promises';
import { assertSameLog, LogCorrupt, LogEndLost, type RecordedCommit } from './event-log.ts';
import type { LogId } from './ids.ts';
import type { Position } from './position.ts';
import { commitsPerReadMax, type SizedCommit } from './batches.ts';
import { createNewestCommits } from './newest-commits.ts';

export interface CommitFeed {
  /** The number of the last commit that is visible to subscribers, or 0 if the log is empty. */
  readonly last: number;
  /** Makes commits visible to subscribers. They must follow `last` without a gap. */
  publish(entries: readonly SizedCommit[]): void;
  /** Implements `EventLog.subscribe`. */
  subscribe(after: Position | 'start', signal: AbortSignal): AsyncIterable<readonly RecordedCommit[]>;
  /** Call this when the stored commits have been replaced by another edition. */
  clearCache(): void;
  /** Ends every subscription. */
  close(): void;
}

export interface CommitFeedOptions {
  readonly logId: LogId;
  readonly last: number;
  /** Reads commits for a subscriber that is catching up. Returns at least one commit, starting at `from` and ending no later than `to`. */
  readonly readCommits: (from: number, to: number) => readonly RecordedCommit[];
  /** Polls a log that another process writes. `last` returns its latest commit number, and `wait` pauses between polls. */
  readonly poll?: { last(): number; wait(signal: AbortSignal): Promise<void> };
}

/**
 * Serves all subscriptions to a log. The only state of a subscription is the number of its next commit.
 * Recent commits come from a cache of decoded commits, and older ones from storage. A slow subscriber therefore needs no buffer, and a fast
 * one needs no decoding.
 */
export function createCommitFeed({ logId, readCommits, poll, ...options }: CommitFeedOptions): CommitFeed {
  let newest = createNewestCommits();
  /** Wake-up callbacks of the subscriptions that are waiting for the next commit. */
  const waiting = new Set<() => void>();
  const closing = new AbortController();
  let last = options.last;

  function wakeAll(): void {
    for (const wake of waiting) wake();
  }

  function waitForCommit(signal: AbortSignal): Promise<void> {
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
    if (poll && !closing.signal.aborted) last = poll.last();
    let next = after === 'start' ? 1 : commitAfter(after, logId, last);
    while (!signal.aborted && !closing.signal.aborted) {
      if (next > last) {
        await (poll?.wait(signal) ?? waitForCommit(signal));
        if (poll && !closing.signal.aborted) last = poll.last();
        continue;
      }
      const recent = newest.from(next);
      const batch = recent ?? readCommits(next, Math.min(last, next + commitsPerReadMax - 1));
      if (batch[0]?.commit !== next) throw new LogCorrupt(`commit ${next} is missing from the log`);
      next += batch.length;
      yield batch;
      // Reading and decoding are synchronous, so a subscriber that is catching up would otherwise block the event loop.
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
    clearCache() {
      newest = createNewestCommits();
    },
    close() {
      closing.abort();
      wakeAll();
    },
  };
}

function commitAfter(position: Position, logId: LogId, last: number): number {
  assertSameLog(logId, position);
  if (position.commit <= last) return position.commit + 1;
  throw new LogEndLost(position.commit, last);
}
