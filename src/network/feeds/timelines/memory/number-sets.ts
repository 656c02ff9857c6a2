import { NumberArray } from '../../../../platform/collections/number-array.ts';

const noNumbers = new Int32Array();
const numbersPerBuffer = 2 ** 16;

/**
 * A set of whole numbers for each user, in shared buffers outside the heap: an object for each would take 300 bytes, and time of the garbage collector.
 * Made for sets of thousands, which are looked through. One that outgrows its block moves to the next power of two, and leaves the block to another.
 */
export class NumberSets {
  readonly #buffers: Int32Array[] = [];
  /** The number of the buffer times `numbersPerBuffer`, and where the block begins in it. */
  readonly #addresses = new NumberArray(0);
  readonly #sizes = new NumberArray(0);
  readonly #capacities = new NumberArray(0);
  /** Addresses of blocks, by the power of two that fits in. */
  readonly #free: number[][] = [];
  #usedOfLast = numbersPerBuffer;
  #taken = 0;
  #count = 0;

  /** Of all sets. */
  get count(): number {
    return this.#count;
  }

  get bytes(): number {
    return this.#taken * Int32Array.BYTES_PER_ELEMENT;
  }

  /** In any order. Do not keep it: it shows the set as it is now. */
  of(user: number): Int32Array {
    const size = this.#sizes.get(user);
    if (size === 0) return noNumbers;
    const address = this.#addresses.get(user);
    const begin = address % numbersPerBuffer;
    return this.#buffers[Math.floor(address / numbersPerBuffer)]!.subarray(begin, begin + size);
  }

  /** The set of a user who has had noNumbers, for the caller to fill. */
  create(user: number, size: number): Int32Array {
    this.#addresses.set(user, this.#take(size));
    this.#capacities.set(user, size);
    this.#resize(user, size);
    return this.of(user);
  }

  /** Adds what is certainly not there. */
  append(user: number, item: number): void {
    const size = this.#sizes.get(user);
    if (size === this.#capacities.get(user)) this.#move(user);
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

  #move(user: number): void {
    const items = this.of(user);
    const power = 32 - Math.clz32(items.length);
    if (power > 0) (this.#free[power - 1] ??= []).push(this.#addresses.get(user));
    this.#addresses.set(user, this.#free[power]?.pop() ?? this.#take(2 ** power));
    this.#capacities.set(user, 2 ** power);
    this.of(user).set(items);
  }

  #take(capacity: number): number {
    if (this.#usedOfLast + capacity > numbersPerBuffer) {
      this.#buffers.push(new Int32Array(Math.max(capacity, numbersPerBuffer)));
      this.#usedOfLast = 0;
    }
    const address = (this.#buffers.length - 1) * numbersPerBuffer + this.#usedOfLast;
    this.#usedOfLast += capacity;
    this.#taken += capacity;
    return address;
  }
}
