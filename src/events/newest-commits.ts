import type { RecordedCommit } from './event-log.ts';
import { takeBatch } from './batches.ts';
import type { SizedCommit } from './batches.ts';

/** Commits that are kept decoded for the subscribers that are up to date: some seconds of a busy system. */
const newestCommitsMax = 2_048;
const newestCommitsBytesMax = 4 * 1024 * 1024;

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
