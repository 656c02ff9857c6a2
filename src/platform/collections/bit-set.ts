const pageBits = 8_192;

/** A set of non-negative integers that takes about one bit for each number in the ranges that it uses. */
export class BitSet {
  readonly #pages = new Map<number, Uint8Array>();

  has(number: number): boolean {
    const page = this.#pages.get(Math.floor(number / pageBits));
    return page !== undefined && (page[(number % pageBits) >> 3]! & (1 << (number % 8))) !== 0;
  }

  add(number: number): void {
    const key = Math.floor(number / pageBits);
    const page = this.#pages.get(key) ?? new Uint8Array(pageBits / 8);
    page[(number % pageBits) >> 3]! |= 1 << (number % 8);
    this.#pages.set(key, page);
  }
}
