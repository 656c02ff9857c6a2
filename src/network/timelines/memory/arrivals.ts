/** Who put something into timelines at which place, the oldest first: a ring of pairs that grows at both ends. */
export class Arrivals {
  #ring = new Float64Array(1_024);
  #begin = 0;
  #used = 0;

  get bytes(): number {
    return this.#used * Float64Array.BYTES_PER_ELEMENT;
  }

  get oldest(): { readonly owner: number; readonly place: number } | undefined {
    return this.#used === 0 ? undefined : { owner: this.#ring[this.#begin]!, place: this.#ring[this.#begin + 1]! };
  }

  add(end: 'newest' | 'oldest', owner: number, place: number): void {
    if (this.#used === this.#ring.length) this.#grow();
    const { length } = this.#ring;
    const at = (this.#begin + (end === 'newest' ? this.#used : length - 2)) % length;
    if (end === 'oldest') this.#begin = at;
    this.#ring[at] = owner;
    this.#ring[at + 1] = place;
    this.#used += 2;
  }

  dropOldest(): void {
    this.#begin = (this.#begin + 2) % this.#ring.length;
    this.#used -= 2;
  }

  #grow(): void {
    const larger = new Float64Array(2 * this.#used);
    larger.set(this.#ring.subarray(this.#begin));
    larger.set(this.#ring.subarray(0, this.#begin), this.#used - this.#begin);
    this.#ring = larger;
    this.#begin = 0;
  }
}
