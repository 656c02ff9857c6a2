import { none } from '../../../../platform/collections/number-array.ts';

/** A binary max-heap of owners, ordered by the log position of each owner's next entry. */
export class OwnerHeap {
  #owners: Int32Array = new Int32Array();
  /** For each heap slot, the index into `#owners` and `#records`. */
  #order = new Int32Array();
  #places = new Float64Array();
  #records = new Int32Array();
  #size = 0;

  get owner(): number {
    return this.#owners[this.#order[0]!]!;
  }

  /** The top owner's next record, or `none` if that is still their newest one. */
  get record(): number {
    return this.#records[this.#order[0]!]!;
  }

  /** The position of the top owner's next entry, or -1 when no entries remain. */
  get place(): number {
    return this.#size === 0 ? -1 : this.#places[0]!;
  }

  fill(owners: Int32Array, newest: Float64Array): void {
    const size = (this.#size = owners.length);
    if (size > this.#order.length)
      [this.#order, this.#records, this.#places] = [new Int32Array(2 * size), new Int32Array(2 * size), new Float64Array(2 * size)];
    this.#owners = owners;
    this.#records.fill(none, 0, size);
    const order = this.#order;
    const places = this.#places;
    for (let at = 0; at < size; at += 1) {
      order[at] = at;
      places[at] = owners[at]! < newest.length ? newest[owners[at]!]! : -1;
    }
    for (let at = (size >> 1) - 1; at >= 0; at -= 1) this.#siftDown(at);
  }

  /** Moves the top owner on to an older entry. */
  advanceTop(record: number, place: number): void {
    this.#records[this.#order[0]!] = record;
    this.#places[0] = place;
    this.#siftDown(0);
  }

  #siftDown(from: number): void {
    const order = this.#order;
    const places = this.#places;
    const ownerIndex = order[from]!;
    const place = places[from]!;
    let at = from;
    for (let child = 2 * at + 1; child < this.#size; child = 2 * at + 1) {
      if (child + 1 < this.#size && places[child + 1]! > places[child]!) child += 1;
      if (places[child]! <= place) break;
      order[at] = order[child]!;
      places[at] = places[child]!;
      at = child;
    }
    order[at] = ownerIndex;
    places[at] = place;
  }
}
