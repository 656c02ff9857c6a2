/**
 * A growable array of numbers, indexed by user or record number. It lives off-heap, because millions of objects would cause long GC pauses.
 */
export class NumberArray {
  /** The backing array. Indexes that were never set may lie beyond its end. */
  all = new Float64Array();
  readonly #defaultValue: number;

  constructor(defaultValue: number) {
    this.#defaultValue = defaultValue;
  }

  get(index: number): number {
    return index < this.all.length ? this.all[index]! : this.#defaultValue;
  }

  set(index: number, value: number): void {
    if (index >= this.all.length) {
      const larger = new Float64Array(1_024 + Math.ceil(index * 1.25)).fill(this.#defaultValue, this.all.length);
      larger.set(this.all);
      this.all = larger;
    }
    this.all[index] = value;
  }

  /** Returns the new value. */
  add(index: number, delta: number): number {
    this.set(index, this.get(index) + delta);
    return this.get(index);
  }
}

/** Sentinel for a missing index. */
export const none = -1;
