import { NumberArray } from '../../../../platform/collections/number-array.ts';

const noNumbers = new Int32Array();
const numbersPerBuffer = 2 ** 16;

/**
 * One set of integers per user, stored in shared off-heap buffers. An object per set would cost 300 bytes and garbage collection time.
 *
 * Lookups are linear scans, which suits sets of up to a few thousand items. A set that outgrows its block moves to a block of the next
 * power of two, and the old block is reused.
 */
export class NumberSets {
  readonly #buffers: Int32Array[] = [];
  /** A block's address is its buffer index times `numbersPerBuffer`, plus its offset in that buffer. */
  readonly #addresses = new NumberArray(0);
  readonly #sizes = new NumberArray(0);
  readonly #capacities = new NumberArray(0);
  /** Free lists of block addresses. The blocks at index n hold at least 2^n numbers. */
  readonly #free: number[][] = [];
  #usedInLastBuffer = numbersPerBuffer;
  #allocated = 0;
  #count = 0;

  /** The total size of all sets. */
  get count(): number {
    return this.#count;
  }

  get bytes(): number {
    return this.#allocated * Int32Array.BYTES_PER_ELEMENT;
  }

  /** Returns an unordered view of the buffer, which is only valid until the next change. */
  of(user: number): Int32Array {
    const size = this.#sizes.get(user);
    if (size === 0) return noNumbers;
    const address = this.#addresses.get(user);
    const begin = address % numbersPerBuffer;
    return this.#buffers[Math.floor(address / numbersPerBuffer)]!.subarray(begin, begin + size);
  }

  /** Unlike `of`, this allocates nothing. */
  has(user: number, item: number): boolean {
    const address = this.#addresses.get(user);
    const buffer = this.#buffers[Math.floor(address / numbersPerBuffer)]!;
    const begin = address % numbersPerBuffer;
    for (let at = begin + this.#sizes.get(user) - 1; at >= begin; at -= 1) if (buffer[at] === item) return true;
    return false;
  }

  /** Allocates a user's first set, for the caller to fill. */
  create(user: number, size: number): Int32Array {
    this.#addresses.set(user, this.#allocate(size));
    this.#capacities.set(user, size);
    this.#resize(user, size);
    return this.of(user);
  }

  /** The item must not be in the set yet. */
  append(user: number, item: number): void {
    const size = this.#sizes.get(user);
    if (size === this.#capacities.get(user)) this.#grow(user);
    this.#resize(user, size + 1);
    this.of(user)[size] = item;
  }

  delete(user: number, item: number): void {
    const items = this.of(user);
    const at = items.indexOf(item);
    if (at < 0) return;
    items[at] = items.at(-1)!;
    this.#resize(user, items.length - 1);
  }

  #resize(user: number, size: number): void {
    this.#count += size - this.#sizes.get(user);
    this.#sizes.set(user, size);
  }

  #grow(user: number): void {
    const items = this.of(user);
    const power = 32 - Math.clz32(items.length);
    if (power > 0) (this.#free[power - 1] ??= []).push(this.#addresses.get(user));
    this.#addresses.set(user, this.#free[power]?.pop() ?? this.#allocate(2 ** power));
    this.#capacities.set(user, 2 ** power);
    this.of(user).set(items);
  }

  #allocate(capacity: number): number {
    if (this.#usedInLastBuffer + capacity > numbersPerBuffer) {
      this.#buffers.push(new Int32Array(Math.max(capacity, numbersPerBuffer)));
      this.#usedInLastBuffer = 0;
    }
    const address = (this.#buffers.length - 1) * numbersPerBuffer + this.#usedInLastBuffer;
    this.#usedInLastBuffer += capacity;
    this.#allocated += capacity;
    return address;
  }
}
