import type { RecordedCommit } from './event-log.ts';
import { takeBatch, type SizedCommit } from './batches.ts';

/** The number of decoded commits cached for up-to-date subscribers. This covers a few seconds on a busy site. */
const newestCommitsMax = 2_048;
const newestCommitsBytesMax = 4 * 1024 * 1024;

/** A cache of the latest decoded commits, bounded by count and size. */
export function createNewestCommits() {
  // A ring buffer indexed by commit number. A `Map` or a shifted array would retain evicted commits until a full garbage collection.
  const ring = Array.from<SizedCommit | undefined>({ length: newestCommitsMax });
  const slotOf = (commit: number) => commit % ring.length;
  /** The cache contains the commit numbers in [first, next). */
  let first = 1;
  let next = 1;
  let bytes = 0;

  function evictOldest(): void {
    bytes -= ring[slotOf(first)]!.bytes;
    ring[slotOf(first)] = undefined;
    first += 1;
  }

  function* since(commit: number): Generator<SizedCommit> {
    for (let at = commit; at < next; at += 1) yield ring[slotOf(at)]!;
  }

  return {
    /** Commits must be added consecutively. */
    add({ recorded, bytes: size }: SizedCommit): void {
      if (first === next) first = next = recorded.commit;
      if (next - first === ring.length) evictOldest();
      // Copy the entry, because the caller's object may have other properties that should not be retained.
      ring[slotOf(next)] = { recorded, bytes: size };
      next += 1;
      bytes += size;
      while (bytes > newestCommitsBytesMax) evictOldest();
    },
    /** Returns a batch that starts at this commit, or undefined if the commit is not cached. */
    from(commit: number): readonly RecordedCommit[] | undefined {
      return commit < first || commit >= next ? undefined : takeBatch(since(commit));
    },
  };
}
