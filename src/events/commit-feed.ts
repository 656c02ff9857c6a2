import { setImmediate as nextTurn } from 'node:timers/promises';
import { assertOfLog, LogCorrupt, LogEndLost } from './event-log.ts';
import type { RecordedCommit } from './event-log.ts';
import type { LogId } from './ids.ts';
import type { Position } from './position.ts';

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

/** Commits that are kept decoded for the subscribers that are up to date: some seconds of a busy system. */
const newestCommitsMax = 2_048;
const newestCommitsBytesMax = 4 * 1024 * 1024;

export type NewestCommits = ReturnType<typeof createNewestCommits>;

/** The newest commits of a log, decoded, bounded in number and bytes. */
export function createNewestCommits() {
  // A ring: a commit stands at its number modulo the length. A `Map` or a shifted array would keep dropped commits alive until a full garbage collection.
  const ring = Array.from<SizedCommit | undefined>({ length: newestCommitsMax });
  const slotOf = (commit: number) => commit % ring.length;
  /** Numbers of the commits that are here: `first` included, `next` not. */
  let first = 1;
  let next = 1;
  let bytes = 0;

  function dropFirst(): void {
    bytes -= ring[slotOf(first)]!.bytes;
    ring[slotOf(first)] = undefined;
    first += 1;
  }

  function* since(commit: number): Generator<SizedCommit> {
    for (let at = commit; at < next; at += 1) yield ring[slotOf(at)]!;
  }

  return {
    /** The commit after the last one that was added. */
    add({ recorded, bytes: size }: SizedCommit): void {
      if (first === next) first = next = recorded.commit;
      if (next - first === ring.length) dropFirst();
      // A new object, since the caller's may hold more, which would stay in memory as long.
      ring[slotOf(next)] = { recorded, bytes: size };
      next += 1;
      bytes += size;
      while (bytes > newestCommitsBytesMax) dropFirst();
    },
    /** A batch that begins with this commit, or undefined when it is no longer here. */
    from(commit: number): readonly RecordedCommit[] | undefined {
      return commit < first || commit >= next ? undefined : takeBatch(since(commit));
    },
  };
}

/** Commits of one batch that a read or a subscription hands out: bounds memory, and is enough to share the cost of a transaction. */
export const commitsPerBatchMax = 2_048;

/** Encoded bytes of one batch, unless a single commit is larger: some 2,048 commits of the usual size. */
export const bytesPerBatchMax = 4 * 1024 * 1024;

/** Commits that a subscriber gets in one turn of the event loop while it catches up: some 1 ms, since others wait. */
export const commitsPerReadMax = 256;

/** A commit, and the size of its encoding. */
export interface SizedCommit {
  readonly recorded: RecordedCommit;
  readonly bytes: number;
}

/** The next batch: whole commits, at least one, bounded in number and bytes. A single commit may be larger. */
export function takeBatch(commits: Iterable<SizedCommit>): RecordedCommit[] {
  const batch: RecordedCommit[] = [];
  let batchBytes = 0;
  for (const { recorded, bytes } of commits) {
    batchBytes += bytes;
    if (batch.length > 0 && batchBytes > bytesPerBatchMax) break;
    batch.push(recorded);
    if (batch.length >= commitsPerBatchMax) break;
  }
  return batch;
}

/** The elements from an index on, without a copy. */
export function* elementsFrom<T>(array: readonly T[], from: number): Generator<T> {
  for (let at = from; at < array.length; at += 1) yield array[at] as T;
}
