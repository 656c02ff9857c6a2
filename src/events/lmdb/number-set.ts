const chunkSize = 2 ** 15;

/** A set of page or commit numbers that takes one bit for each. It is sparse, because a damaged number can be huge. */
export class NumberSet {
  readonly #chunks = new Map<number, Uint8Array>();

  add(first: number, count = 1): void {
    for (let number = first; number < first + count; number += 1) {
      const key = Math.floor(number / chunkSize);
      const chunk = this.#chunks.get(key) ?? this.#chunks.set(key, new Uint8Array(chunkSize / 8)).get(key)!;
      chunk[(number % chunkSize) >> 3]! |= 1 << (number % 8);
    }
  }

  has(number: number): boolean {
    return ((this.#chunks.get(Math.floor(number / chunkSize))?.[(number % chunkSize) >> 3] ?? 0) & (1 << (number % 8))) !== 0;
  }
}
