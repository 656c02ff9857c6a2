import { none } from '../../../../platform/collections/number-array.ts';

/** A binary heap with the latest place on top. */
export class OwnersByPlace {
  #owners: Int32Array = new Int32Array();
  /** Where each stands in `#owners` and `#records`. */
  #order = new Int32Array();
  #places = new Float64Array();
  #records = new Int32Array();
  #size = 0;

  get owner(): number {
    return this.#owners[this.#order[0]!]!;
  }

  /** `none` while the owner stands at its newest. */
  get record(): number {
    return this.#records[this.#order[0]!]!;
  }

  /** -1 when nobody has more. */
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
    for (let at = (size >> 1) - 1; at >= 0; at -= 1) this.#sink(at);
  }

  /** Takes the owner on top to an older entry. */
  lower(record: number, place: number): void {
    this.#records[this.#order[0]!] = record;
    this.#places[0] = place;
    this.#sink(0);
  }

  #sink(from: number): void {
    const order = this.#order;
    const places = this.#places;
    const which = order[from]!;
    const place = places[from]!;
    let at = from;
    for (let child = 2 * at + 1; child < this.#size; child = 2 * at + 1) {
      if (child + 1 < this.#size && places[child + 1]! > places[child]!) child += 1;
      if (places[child]! <= place) break;
      order[at] = order[child]!;
      places[at] = places[child]!;
      at = child;
    }
    order[at] = which;
    places[at] = place;
  }
}
