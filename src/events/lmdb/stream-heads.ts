import type { StreamHead } from '../event-log.ts';
import type { HeadSlice } from './store.ts';
import type { StreamName } from '../ids.ts';

// A write-behind index from each stream to its head. Updating it on every append would cost a random page write each time. Instead, new
// heads are buffered in memory and flushed in sorted order, one slice with each group of appends, so that neighboring keys share pages.
// The index on disk covers every commit up to `indexed`. After a crash, the buffered heads are rebuilt from the later commits.

/** A flush starts when this many commits are not indexed on disk. Reindexing them after a crash takes about 100 ms. */
export const unindexedCommitsMax = 32_768;

/** A flush also starts when this many heads are buffered, at about 200 bytes each. As many again may accumulate during the flush. */
export const bufferedHeadsMax = 16_384;

/** Enough for the streams of two full groups of appends. */
const lookupsCachedMax = 4_096;

/** The minimum slice size, so that the heads in a slice share pages. */
const headsPerSliceMin = 32;

export interface StreamHeads {
  get(stream: StreamName): StreamHead | undefined;
  /** Call this once a commit is on disk. */
  record(stream: StreamName, head: StreamHead): void;
  /** Returns the heads to write together with a group of `commits` appends, or undefined if no flush is due. */
  slice(commits: number): HeadSlice | undefined;
  /** Returns all buffered heads as one slice. */
  remaining(): HeadSlice | undefined;
  /** Call this once a slice is on disk. */
  markWritten(slice: HeadSlice): void;
}

export function createStreamHeads(options: { indexed: number; headOnDisk: (stream: StreamName) => StreamHead | undefined }): StreamHeads {
  let indexed = options.indexed;
  let last = indexed;
  let newest = new Map<StreamName, StreamHead>();
  /** The previous buffer, which is being flushed or has been flushed. */
  let older = new Map<StreamName, StreamHead>();
  /** The sorted heads of `older`, of which the first `done` are on disk. Once all are, the index covers every commit up to `last`. */
  let flush: { heads: [StreamName, StreamHead][]; last: number; done: number } | undefined;

  /** An actor looks up its head to load its stream, and again to append. Later heads are in `newest` until a flush, which clears this. */
  let lookedUp = new Map<StreamName, StreamHead | undefined>();

  function lookUp(stream: StreamName): StreamHead | undefined {
    if (lookedUp.has(stream)) return lookedUp.get(stream);
    const head = options.headOnDisk(stream);
    if (lookedUp.size >= lookupsCachedMax) lookedUp = new Map();
    lookedUp.set(stream, head);
    return head;
  }

  const startFlush = () => {
    // String order is close enough to LMDB's key order, because only locality matters.
    const heads = [...newest].toSorted(([a], [b]) => (a < b ? -1 : 1));
    flush = { heads, last, done: 0 };
    older = newest;
    newest = new Map();
    lookedUp = new Map();
    return flush;
  };

  return {
    get: (stream) => newest.get(stream) ?? older.get(stream) ?? lookUp(stream),
    record(stream, head) {
      newest.set(stream, head);
      last = head.position.commit;
    },
    slice(commits) {
      if (!flush && newest.size < bufferedHeadsMax && last - indexed < unindexedCommitsMax) return undefined;
      const { heads, done, last: lastFlushed } = flush ?? startFlush();
      // Flush twice as fast as heads arrive, so that this flush finishes before the next one is due.
      const slice = heads.slice(done, done + Math.max(headsPerSliceMin, 2 * commits));
      return { heads: slice, indexed: done + slice.length === heads.length ? lastFlushed : undefined };
    },
    remaining() {
      if (last === indexed) return undefined;
      return { heads: [...(flush?.heads.slice(flush.done) ?? []), ...newest], indexed: last };
    },
    markWritten(slice) {
      if (flush) flush.done += slice.heads.length;
      if (slice.indexed === undefined) return;
      indexed = slice.indexed;
      flush = undefined;
    },
  };
}
