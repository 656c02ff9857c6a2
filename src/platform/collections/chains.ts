import { LargeMap } from './large-collections.ts';
import { Figures, none } from './figures.ts';

/** Lists of records by a key, linked both ways: to add or remove one costs the same in any of them. A record is in one list at the most. */
export class Chains {
  readonly #newest = new LargeMap<number, number>();
  readonly #older = new Figures(none);
  /** That of the newest is the oldest. */
  readonly #newer = new Figures(none);

  newest(key: number): number {
    return this.#newest.get(key) ?? none;
  }

  oldest(key: number): number {
    const newest = this.newest(key);
    return newest === none ? none : this.#newer.get(newest);
  }

  /** `none` behind the oldest. */
  older(record: number): number {
    return this.#older.get(record);
  }

  /** The oldest first. */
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
