import type { RecordedCommit } from './event-log.ts';

/** The maximum batch size of reads and subscriptions. It bounds memory use, and is large enough to amortize the cost of a transaction. */
export const commitsPerBatchMax = 2_048;

/** The maximum encoded size of a batch, unless a single commit is larger. It fits about 2,048 typical commits. */
export const bytesPerBatchMax = 4 * 1024 * 1024;

/** How many commits a subscriber reads per event loop iteration while catching up. This takes about 1 ms, so other work is not starved. */
export const commitsPerReadMax = 256;

/** A commit, and the size of its encoding. */
export interface SizedCommit {
  readonly recorded: RecordedCommit;
  readonly bytes: number;
}

/**
 * Takes a batch of whole commits within the count and size limits. The first commit is always included, even if it exceeds the size limit.
 */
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

/** Iterates over an array from an index, without copying it. */
export function* elementsFrom<T>(array: readonly T[], from: number): Generator<T> {
  for (let at = from; at < array.length; at += 1) yield array[at] as T;
}
