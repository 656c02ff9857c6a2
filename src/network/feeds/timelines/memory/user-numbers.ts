import type { UserId } from '../../../../events/ids.ts';

export const bytesPerId = 16;
const wordsPerId = 4;
const none = -1;
const hyphen = 45;
const letterA = 97;

/** Enough for the viewers, authors and channels of the current requests, and small enough to stay in the CPU's cache. Tests lower it. */
export const recentNumbers = { sizeMax: 1_024 };

/**
 * Assigns consecutive integers, from 0, to user ids. A `Map` of strings would use more memory, and take three times as long to load
 * millions of follows.
 */
export class UserNumbers {
  /** Four 32-bit words per id, indexed by user number. */
  #ids = new Uint32Array(wordsPerId * 512);
  /** A hash table of user numbers with linear probing. It is at most half full. */
  #slots = new Int32Array(1_024).fill(none);
  #size = 0;
  readonly #key = new Uint32Array(wordsPerId);
  /** A page asks about the same few ids dozens of times, and parsing one takes several times as long as this lookup. */
  readonly #recent = new Map<UserId, number>();

  get size(): number {
    return this.#size;
  }

  of(id: UserId): number {
    let number = this.#recent.get(id);
    if (number !== undefined) return number;
    if (this.#recent.size >= recentNumbers.sizeMax) this.#recent.clear();
    this.#recent.set(id, (number = this.#parse(id)));
    return number;
  }

  #parse(id: UserId): number {
    const key = this.#key;
    let digits = 0;
    for (let at = 0; at < id.length; at += 1) {
      const code = id.charCodeAt(at);
      if (code === hyphen) continue;
      // The low four bits of the characters 0–9 are their value. Those of a–f are 1–6.
      key[digits >> 3] = (key[digits >> 3]! << 4) | (code < letterA ? code & 15 : (code & 15) + 9);
      digits += 1;
    }
    return this.#find();
  }

  /** Like `of`, for the 16-byte id at offset `at`. */
  ofBytes(bytes: Buffer, at: number): number {
    for (let word = 0; word < wordsPerId; word += 1) this.#key[word] = bytes.readUInt32BE(at + 4 * word);
    return this.#find();
  }

  idOf(number: number): UserId {
    const at = wordsPerId * number;
    const [first, second, third, fourth] = [this.#hex(at), this.#hex(at + 1), this.#hex(at + 2), this.#hex(at + 3)];
    return `${first}-${second.slice(0, 4)}-${second.slice(4)}-${third.slice(0, 4)}-${third.slice(4)}${fourth}` as UserId;
  }

  /** `isChannelId` without building the id. */
  isChannel(number: number): boolean {
    return ((this.#ids[wordsPerId * number + 1]! >>> 12) & 15) === 8;
  }

  #hex(at: number): string {
    return this.#ids[at]!.toString(16).padStart(8, '0');
  }

  #find(): number {
    const key = this.#key;
    const ids = this.#ids;
    const mask = this.#slots.length - 1;
    let slot = key[0]! & mask;
    for (let number = this.#slots[slot]!; number !== none; number = this.#slots[(slot = (slot + 1) & mask)]!) {
      const at = wordsPerId * number;
      if (ids[at] === key[0] && ids[at + 1] === key[1] && ids[at + 2] === key[2] && ids[at + 3] === key[3]) return number;
    }
    return this.#add(slot);
  }

  #add(slot: number): number {
    const number = this.#size++;
    this.#ids.set(this.#key, wordsPerId * number);
    this.#slots[slot] = number;
    if (this.#size * 2 === this.#slots.length) this.#grow();
    return number;
  }

  #grow(): void {
    const ids = new Uint32Array(this.#ids.length * 2);
    ids.set(this.#ids);
    this.#ids = ids;
    const slots = new Int32Array(this.#slots.length * 2).fill(none);
    const mask = slots.length - 1;
    for (let number = 0; number < this.#size; number += 1) {
      let slot = ids[wordsPerId * number]! & mask;
      while (slots[slot] !== none) slot = (slot + 1) & mask;
      slots[slot] = number;
    }
    this.#slots = slots;
  }
}
