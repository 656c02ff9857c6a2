import type { NonEmpty, StreamHead } from '../event-log.ts';
import type { StreamName } from '../ids.ts';
import type { EncodedCommit } from './format.ts';

/** The maximum number of appends that share one write and sync. Larger groups add latency without improving throughput. */
export const appendsPerGroupMax = 2_048;

/** An append that was accepted, and is not on disk yet. */
export interface QueuedAppend {
  readonly stream: StreamName;
  readonly commits: NonEmpty<EncodedCommit>;
  readonly resolve: (heads: NonEmpty<StreamHead>) => void;
  readonly reject: (error: Error) => void;
  /** Callbacks that reject the later appends that conflict with this one. */
  conflicts?: (() => void)[];
}

/** A FIFO queue of appends that are waiting to be written. */
export class AppendQueue {
  #appends: QueuedAppend[] = [];
  #lastByStream = new Map<StreamName, QueuedAppend>();
  #conflicts = 0;
  /** The total number of commits in the queue. */
  commits = 0;

  get isEmpty(): boolean {
    return this.#appends.length === 0;
  }

  /** The number of queued commits plus the conflicting appends that have not been rejected yet. */
  get waiting(): number {
    return this.commits + this.#conflicts;
  }

  lastOf(stream: StreamName): QueuedAppend | undefined {
    return this.#lastByStream.get(stream);
  }

  add(append: QueuedAppend): void {
    this.#appends.push(append);
    this.#lastByStream.set(append.stream, append);
    this.commits += append.commits.length;
  }

  /**
   * Defers a rejection until the winning append has finished. Before that, the losing writer could not read the new head in order to retry.
   */
  addConflict(winner: QueuedAppend, reject: () => void): void {
    (winner.conflicts ??= []).push(reject);
    this.#conflicts += 1;
  }

  rejectConflicts({ conflicts }: QueuedAppend): void {
    if (conflicts === undefined) return;
    this.#conflicts -= conflicts.length;
    for (const reject of conflicts) reject();
  }

  /** Returns the appends for the next write: as many as fit in a group, and at least one. An append is never split. */
  nextGroup(): QueuedAppend[] {
    let commits = 0;
    const end = this.#appends.findIndex((append) => (commits += append.commits.length) > appendsPerGroupMax);
    return this.#appends.slice(0, end < 0 ? this.#appends.length : Math.max(1, end));
  }

  /** Removes the first `count` appends, or all of them. */
  remove(count = this.#appends.length): QueuedAppend[] {
    const removed = this.#appends.slice(0, count);
    this.#appends = this.#appends.slice(count);
    for (const append of removed) this.commits -= append.commits.length;
    // Rebuild the map. A long-lived map that is constantly filled and emptied retains its old entries, which more than doubles GC time
    // under load.
    this.#lastByStream = new Map(this.#appends.map((append) => [append.stream, append]));
    return removed;
  }
}
