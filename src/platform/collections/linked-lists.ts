import { LargeMap } from './large-collections.ts';
import { NumberArray, none } from './number-array.ts';

/** Doubly linked lists of record numbers, one per key, with constant-time insertion and removal. A record can be in at most one list. */
export class LinkedLists {
  readonly #newest = new LargeMap<number, number>();
  readonly #older = new NumberArray(none);
  /** These links are circular: the newest record points to the oldest. */
  readonly #newer = new NumberArray(none);

  newest(key: number): number {
    return this.#newest.get(key) ?? none;
  }

  oldest(key: number): number {
    const newest = this.newest(key);
    return newest === none ? none : this.#newer.get(newest);
  }

  /** Returns `none` for the oldest record. */
  older(record: number): number {
    return this.#older.get(record);
  }

  /** Iterates from oldest to newest. */
  *all(key: number): Generator<number> {
    const newest = this.newest(key);
    for (let record = this.oldest(key); record !== none; record = record === newest ? none : this.#newer.get(record)) yield record;
  }

  add(key: number, record: number, end: 'newest' | 'oldest'): void {
    const newest = this.newest(key);
    const oldest = newest === none ? record : this.#newer.get(newest);
    this.#newer.set(record, oldest);
    if (newest !== none) this.#newer.set(newest, record);
    if (newest === none || end === 'newest') {
      this.#older.set(record, newest);
      this.#newest.set(key, record);
    } else {
      this.#older.set(record, none);
      this.#older.set(oldest, record);
    }
  }

  remove(key: number, record: number): void {
    const newest = this.newest(key);
    const older = this.#older.get(record);
    const newer = this.#newer.get(record);
    if (newer === record) return this.#newest.delete(key);
    this.#newer.set(older === none ? newest : older, newer);
    if (record === newest) this.#newest.set(key, older);
    else this.#older.set(newer, older);
  }
}
