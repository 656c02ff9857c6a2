import type { NonEmpty, StreamHead } from '../event-log.ts';
import type { StreamName } from '../ids.ts';
import type { EncodedCommit } from './format.ts';

/** Appends that share one write and one sync: more add latency and no throughput. */
export const appendsPerGroupMax = 2_048;

/** An append that was accepted, and is not on disk yet. */
export interface QueuedAppend {
  readonly stream: StreamName;
  readonly commits: NonEmpty<EncodedCommit>;
  readonly resolve: (heads: NonEmpty<StreamHead>) => void;
  readonly reject: (error: Error) => void;
  /** Refuse the appends that expected the same end of the stream, and came later. */
  rivals?: (() => void)[];
}

/** The appends that wait for the disk, in order. */
export class AppendQueue {
  #appends: QueuedAppend[] = [];
  #lastOfStream = new Map<StreamName, QueuedAppend>();
  #rivals = 0;
  /** How many commits the appends have together. */
  commits = 0;

  get isEmpty(): boolean {
    return this.#appends.length === 0;
  }

  /** All who wait for an answer. */
  get waiting(): number {
    return this.commits + this.#rivals;
  }

  lastOf(stream: StreamName): QueuedAppend | undefined {
    return this.#lastOfStream.get(stream);
  }

  add(append: QueuedAppend): void {
    this.#appends.push(append);
    this.#lastOfStream.set(append.stream, append);
    this.commits += append.commits.length;
  }

  /** `refuse` is called when the winner is done. Until then nobody could read the end that the rival should have expected. */
  addRival(winner: QueuedAppend, refuse: () => void): void {
    (winner.rivals ??= []).push(refuse);
    this.#rivals += 1;
  }

  refuseRivals({ rivals }: QueuedAppend): void {
    if (rivals === undefined) return;
    this.#rivals -= rivals.length;
    for (const refuse of rivals) refuse();
  }

  /** The appends of the next write: as many as share one, at least one. None is split. */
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
    // A new map: one that is filled and emptied for ever keeps what it held alive, which more than doubles the time of garbage collection under load.
    this.#lastOfStream = new Map(this.#appends.map((append) => [append.stream, append]));
    return removed;
  }
}
