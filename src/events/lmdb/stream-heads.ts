import type { StreamHead } from '../event-log.ts';
import type { HeadSlice } from './store.ts';
import type { StreamName } from '../ids.ts';

// An index: where does each stream end? To write it with every append would cost a random page of the disk each time. So new heads stay in memory, and go to
// disk later, sorted, one slice with each group of appends: neighbours share pages. After a crash, what was in memory is read again from the commits after
// `indexed`. That is the last commit whose head is on disk, together with the heads of all commits before it.

/** Commits whose heads may be in memory alone. After a crash as many are read again, in some 100 ms. */
export const commitsNotIndexedMax = 32_768;

/** Heads in memory from which on they go to disk: about 200 bytes each. While they go, as many new ones may come. */
export const streamHeadsHeldMax = 16_384;

/** Heads of one slice at the least: these share some pages. */
const headsPerSliceMin = 32;

export interface StreamHeads {
  get(stream: StreamName): StreamHead | undefined;
  /** After a commit is on disk. */
  record(stream: StreamName, head: StreamHead): void;
  /** What to write together with a group of `commits` appends, or undefined while memory holds few. */
  slice(commits: number): HeadSlice | undefined;
  /** All that is in memory, in one slice. */
  rest(): HeadSlice | undefined;
  /** The slice is on disk. */
  written(slice: HeadSlice): void;
}

export function createStreamHeads(options: { indexed: number; headOnDisk: (stream: StreamName) => StreamHead | undefined }): StreamHeads {
  let indexed = options.indexed;
  let last = indexed;
  let newest = new Map<StreamName, StreamHead>();
  /** Older than `newest`: these are going to disk, or are there. */
  let older = new Map<StreamName, StreamHead>();
  /** The heads of `older`, sorted. The first `done` are on disk. With the last of them, the index knows of every commit up to `last`. */
  let leaving: { heads: [StreamName, StreamHead][]; last: number; done: number } | undefined;

  const leave = () => {
    // Names sort as their keys do, or nearly: it only matters that neighbours stay together.
    const heads = [...newest].toSorted(([a], [b]) => (a < b ? -1 : 1));
    leaving = { heads, last, done: 0 };
    older = newest;
    newest = new Map();
    return leaving;
  };

  return {
    get: (stream) => newest.get(stream) ?? older.get(stream) ?? options.headOnDisk(stream),
    record(stream, head) {
      newest.set(stream, head);
      last = head.position.commit;
    },
    slice(commits) {
      if (!leaving && newest.size < streamHeadsHeldMax && last - indexed < commitsNotIndexedMax) return undefined;
      const { heads, done, last: lastLeaving } = leaving ?? leave();
      // Twice as many as come, so that these are gone before the next ones are too many.
      const slice = heads.slice(done, done + Math.max(headsPerSliceMin, 2 * commits));
      return { heads: slice, indexed: done + slice.length === heads.length ? lastLeaving : undefined };
    },
    rest() {
      if (last === indexed) return undefined;
      return { heads: [...(leaving?.heads.slice(leaving.done) ?? []), ...newest], indexed: last };
    },
    written(slice) {
      if (leaving) leaving.done += slice.heads.length;
      if (slice.indexed === undefined) return;
      indexed = slice.indexed;
      leaving = undefined;
    },
  };
}
