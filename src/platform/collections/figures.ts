// Millions of objects would make garbage collection long. These keep numbers and bytes outside the heap.

/** A figure for each user or record, by its number. */
export class Figures {
  /** It may end before a number that has none. */
  all = new Float64Array();
  readonly #atFirst: number;

  constructor(atFirst: number) {
    this.#atFirst = atFirst;
  }

  get(number: number): number {
    return number < this.all.length ? this.all[number]! : this.#atFirst;
  }

  set(number: number, figure: number): void {
    if (number >= this.all.length) {
      const larger = new Float64Array(1_024 + Math.ceil(number * 1.25)).fill(this.#atFirst, this.all.length);
      larger.set(this.all);
      this.all = larger;
    }
    this.all[number] = figure;
  }

  /** Returns the sum. */
  add(number: number, more: number): number {
    this.set(number, this.get(number) + more);
    return this.get(number);
  }
}

/** No number. */
export const none = -1;
