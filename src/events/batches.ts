import type { RecordedCommit } from './event-log.ts';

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
