interface Slot<Value> {
  readonly value: Value;
  readonly size: number;
  wasUsed: boolean;
}

/**
 * A cache that evicts its oldest entries, but spares each one that was read since it was last spared. That is nearly as good as LRU, and a
 * hit only sets a flag instead of reordering a list.
 */
export class SecondChanceCache<Key, Value> {
  readonly #slots = new Map<Key, Slot<Value>>();
  readonly #sizeMax: number;
  #size = 0;

  constructor(sizeMax: number) {
    this.#sizeMax = sizeMax;
  }

  get(key: Key): Value | undefined {
    const slot = this.#slots.get(key);
    if (slot === undefined) return undefined;
    slot.wasUsed = true;
    return slot.value;
  }

  /** A value that exceeds the size of the cache is not stored. */
  set(key: Key, value: Value, size: number): void {
    this.delete(key);
    if (size > this.#sizeMax) return;
    // Each pass has to skip the map's deleted entries, so it makes room for more than one value.
    if (this.#size + size > this.#sizeMax) this.#shrinkTo(0.98 * this.#sizeMax - size);
    this.#slots.set(key, { value, size, wasUsed: false });
    this.#size += size;
  }

  delete(key: Key): void {
    this.#size -= this.#slots.get(key)?.size ?? 0;
    this.#slots.delete(key);
  }

  clear(): void {
    this.#slots.clear();
    this.#size = 0;
  }

  #shrinkTo(size: number): void {
    for (const [key, slot] of this.#slots) {
      if (this.#size <= size) return;
      this.#slots.delete(key);
      if (slot.wasUsed) this.#slots.set(key, slot);
      else this.#size -= slot.size;
      slot.wasUsed = false;
    }
  }
}
