const idLength = 36;

/** Shared by the empty sets, which are most. */
const noSlots = new Uint16Array(1);

/** An upper estimate for an id in a `Map`. */
const bytesPerChange = 100;

/**
 * The greatest ids of a set of UUIDs, which for posts are the newest. They stay in the string that PostgreSQL returned, so reading
 * thousands allocates two objects, and takes less than half the memory of a `Set`. Later changes are kept beside it.
 */
export class IdSet {
  readonly #ids: string;
  /** A hash table with linear probing, which is less than half full. A slot has an index into `#ids` plus 1, or 0 if it is free. */
  readonly #slots: Uint16Array;
  /** The smallest id that was read, if there may be smaller ones. */
  readonly #floor: string | undefined;
  #changes: Map<string, boolean> | undefined;

  /** `ids` are concatenated in descending order. If there are `countMax` of them, which is below 65,536, the set may have smaller ones. */
  constructor(ids: string, countMax: number) {
    const count = ids.length / idLength;
    this.#ids = ids;
    this.#floor = count < countMax ? undefined : ids.slice(-idLength);
    const slots = (this.#slots = count === 0 ? noSlots : new Uint16Array(2 ** (33 - Math.clz32(count))));
    const mask = slots.length - 1;
    for (let index = 1; index <= count; index += 1) {
      let slot = hashBefore(ids, index * idLength) & mask;
      while (slots[slot] !== 0) slot = (slot + 1) & mask;
      slots[slot] = index;
    }
  }

  get bytes(): number {
    return this.#ids.length + this.#slots.byteLength + bytesPerChange * this.changeCount;
  }

  get changeCount(): number {
    return this.#changes?.size ?? 0;
  }

  get isEmpty(): boolean {
    return this.#ids === '' && this.changeCount === 0;
  }

  /** Undefined if the id is below those that were read, and has not changed since. */
  has(id: string): boolean | undefined {
    return this.#changes?.get(id) ?? this.#search(id);
  }

  set(id: string, isMember: boolean): void {
    if (this.#search(id) === isMember) this.#changes?.delete(id);
    else (this.#changes ??= new Map()).set(id, isMember);
  }

  #search(id: string): boolean | undefined {
    const slots = this.#slots;
    if (slots === noSlots) return false;
    const mask = slots.length - 1;
    const hash = hashBefore(id, idLength);
    for (let slot = hash & mask; slots[slot] !== 0; slot = (slot + 1) & mask) {
      const end = slots[slot]! * idLength;
      if (hashBefore(this.#ids, end) === hash && this.#ids.endsWith(id, end)) return true;
    }
    return this.#floor !== undefined && id < this.#floor ? undefined : false;
  }
}

/** The value of four hexadecimal digits. The last ones of an id are random. */
function hashBefore(text: string, end: number): number {
  let hash = 0;
  for (let at = end - 4; at < end; at += 1) hash = (hash << 4) | hexValue(text.charCodeAt(at));
  return hash;
}

const hexValue = (code: number): number => (code & 15) + 9 * (code >> 6);
