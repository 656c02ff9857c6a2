const idBytes = 16;
const timestampBytes = 6;
/** Four ids is the largest typed array that V8 stores on its heap, without a separate backing buffer. */
const capacityMin = 4 * idBytes;

/** Scratch space for the id being looked up. It can be shared because lookups are synchronous. */
const target = new Uint8Array(idBytes);

/**
 * A compact set of UUIDs, stored sorted at 16 bytes each in a buffer that grows by 25%.
 * A JavaScript `Set` of strings takes about 120 bytes per id, which is too much for actors that have thousands.
 */
export class IdSet {
  #bytes: Uint8Array;
  #size: number;

  constructor(packed?: Uint8Array) {
    this.#bytes = packed ?? new Uint8Array(capacityMin);
    this.#size = packed === undefined ? 0 : packed.length / idBytes;
  }

  get size(): number {
    return this.#size;
  }

  has(id: string): boolean {
    parseInto(target, id);
    return this.#find() >= 0;
  }

  /** Whether the set has this UUIDv7 with any timestamp. Unlike `has`, it takes linear time. */
  hasWithAnyTime(id: string): boolean {
    parseInto(target, id);
    for (let from = 0; from < this.#size * idBytes; from += idBytes) {
      let offset = idBytes - 1;
      while (offset >= timestampBytes && this.#bytes[from + offset] === target[offset]) offset--;
      if (offset < timestampBytes) return true;
    }
    return false;
  }

  add(id: string): void {
    parseInto(target, id);
    const found = this.#find();
    if (found >= 0) return;
    const at = ~found * idBytes;
    const end = this.#size * idBytes;
    if (end === this.#bytes.length) this.#resize(end + Math.max(capacityMin, Math.ceil(this.#size / 4) * idBytes));
    this.#bytes.copyWithin(at + idBytes, at, end);
    this.#bytes.set(target, at);
    this.#size++;
  }

  delete(id: string): void {
    parseInto(target, id);
    const found = this.#find();
    if (found < 0) return;
    const end = this.#size * idBytes;
    this.#bytes.copyWithin(found * idBytes, (found + 1) * idBytes, end);
    this.#size--;
    // Shrink when half empty, but leave room for a few more ids.
    if (this.#bytes.length > 2 * capacityMin && end * 2 < this.#bytes.length) this.#resize(end + capacityMin);
  }

  /** Returns a copy of the packed ids, which the constructor accepts. */
  packed(): Uint8Array {
    return this.#bytes.slice(0, this.#size * idBytes);
  }

  /** Returns the ids in their usual notation. It is meant for small sets. */
  toArray(): string[] {
    const ids = Buffer.from(this.packed()).toString('hex').match(/.{32}/g) ?? [];
    return ids.map((id) => id.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'));
  }

  /** Returns the index of `target`, or the bitwise complement of its insertion point. */
  #find(): number {
    // Most ids start with a timestamp, so a new one nearly always belongs at the end.
    if (this.#size === 0 || this.#compare(this.#size - 1) < 0) return ~this.#size;
    let low = 0;
    let high = this.#size - 1;
    while (low <= high) {
      const middle = (low + high) >>> 1;
      const order = this.#compare(middle);
      if (order === 0) return middle;
      if (order < 0) low = middle + 1;
      else high = middle - 1;
    }
    return ~low;
  }

  /** Returns a negative number if the id at `index` sorts before `target`. */
  #compare(index: number): number {
    const from = index * idBytes;
    for (let offset = 0; offset < idBytes; offset++) {
      const difference = this.#bytes[from + offset]! - target[offset]!;
      if (difference !== 0) return difference;
    }
    return 0;
  }

  #resize(length: number): void {
    const bytes = new Uint8Array(length);
    bytes.set(this.#bytes.subarray(0, Math.min(length, this.#bytes.length)));
    this.#bytes = bytes;
  }
}

/** Does not validate, because ids are validated when they enter the system. */
function parseInto(bytes: Uint8Array, id: string): void {
  let at = 0;
  for (let offset = 0; offset < idBytes; offset++) {
    if (id.charCodeAt(at) === 0x2d) at++;
    bytes[offset] = (hexDigit(id.charCodeAt(at)) << 4) | hexDigit(id.charCodeAt(at + 1));
    at += 2;
  }
}

function hexDigit(code: number): number {
  return code < 0x40 ? code - 0x30 : code - 0x57;
}
