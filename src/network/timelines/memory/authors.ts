import type { UserRow } from '../../rows.ts';
import { Figures, none } from './figures.ts';
import { Records } from './records.ts';

/** Its place among the lists of entries. */
const bytesPerAuthor = 40;

/** Those who have entries, by their numbers. All entries of a person share one object, so that a new name stands at all of them. It goes with the last. */
export class Authors {
  readonly #records = new Records<UserRow>();
  readonly #recordOf = new Figures(none);
  readonly #entries = new Figures(0);
  readonly #unpacked = new Map<number, UserRow>();
  readonly #released: number[] = [];
  #bytes = 0;

  get bytes(): number {
    return this.#bytes;
  }

  /** How many are objects now. */
  get unpacked(): number {
    return this.#unpacked.size;
  }

  get(user: number): UserRow | undefined {
    let row = this.#unpacked.get(user);
    if (row !== undefined) return row;
    const record = this.#recordOf.get(user);
    if (record !== none) this.#unpacked.set(user, (row = this.#records.get(record)));
    return row;
  }

  change(user: number, changes: Partial<UserRow>): void {
    const row = this.get(user);
    if (row === undefined) return;
    const before = this.#bytesOf(user);
    this.#records.replace(this.#recordOf.get(user), Object.assign(row, changes));
    if (this.#entries.get(user) > 0) this.#bytes += this.#bytesOf(user) - before;
  }

  /** `shares`: the row of somebody unknown becomes the object that all entries share. */
  hold(user: number, row: UserRow, shares: boolean): void {
    if (this.#recordOf.get(user) === none) {
      this.#recordOf.set(user, this.#records.add(row));
      if (shares) this.#unpacked.set(user, row);
    }
    if (this.#entries.add(user, 1) === 1) this.#bytes += this.#bytesOf(user);
  }

  release(user: number): void {
    if (this.#entries.add(user, -1) > 0) return;
    this.#bytes -= this.#bytesOf(user);
    this.#released.push(user);
  }

  /** Only between batches: the rows of a batch are made at its beginning, and their authors have to hear of its changes. */
  sweep(): void {
    for (const user of this.#released.splice(0)) {
      if (this.#entries.get(user) > 0 || this.#recordOf.get(user) === none) continue;
      this.#records.delete(this.#recordOf.get(user));
      this.#recordOf.set(user, none);
      this.#unpacked.delete(user);
    }
  }

  /** The objects that were given hear of no more changes. */
  forgetUnpacked(): void {
    this.#unpacked.clear();
  }

  #bytesOf(user: number): number {
    return bytesPerAuthor + this.#records.bytesOf(this.#recordOf.get(user));
  }
}
