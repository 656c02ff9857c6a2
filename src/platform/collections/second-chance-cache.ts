/** A reference to a cached value, which spares its holder the lookup. */
export class Slot<Value> {
  readonly value: Value;
  readonly size: number;
  wasUsed = false;
  isCached = true;

  constructor(value: Value, size: number) {
    this.value = value;
    this.size = size;
  }

  /** Counts as a hit. Returns false once the value has been replaced, deleted or evicted. */
  use(): boolean {
    this.wasUsed = true;
    return this.isCached;
  }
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
    return slot?.use() ? slot.value : undefined;
  }

  slotOf(key: Key): Slot<Value> | undefined {
    return this.#slots.get(key);
  }

  /** A value that exceeds the size of the cache is not stored. */
  set(key: Key, value: Value, size: number): void {
    this.delete(key);
    if (size > this.#sizeMax) return;
    // Each pass has to skip the map's deleted entries, so it makes room for more than one value.
    if (this.#size + size > this.#sizeMax) this.#shrinkTo(0.98 * this.#sizeMax - size);
    this.#slots.set(key, new Slot(value, size));
    this.#size += size;
  }

  delete(key: Key): void {
    const slot = this.#slots.get(key);
    if (slot === undefined) return;
    this.#slots.delete(key);
    this.#release(slot);
  }

  clear(): void {
    for (const slot of this.#slots.values()) this.#release(slot);
    this.#slots.clear();
  }

  #release(slot: Slot<Value>): void {
    slot.isCached = false;
    this.#size -= slot.size;
  }

  #shrinkTo(size: number): void {
    for (const [key, slot] of this.#slots) {
      if (this.#size <= size) return;
      this.#slots.delete(key);
      if (slot.wasUsed) this.#slots.set(key, slot);
      else this.#release(slot);
      slot.wasUsed = false;
    }
  }
}
