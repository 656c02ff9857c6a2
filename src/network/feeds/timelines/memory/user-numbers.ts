import type { UserId } from '../../../../events/ids.ts';

export const bytesPerId = 16;
const wordsPerId = 4;
const none = -1;
const hyphen = 45;
const letterA = 97;

/** Numbers for users, from 0 on. A `Map` of texts takes three times as long to fill with millions of follows, and more room. */
export class UserNumbers {
  /** Each as four whole numbers, in the order of their numbers. */
  #ids = new Uint32Array(wordsPerId * 512);
  /** The number of a user stands in the slot that the id names, or in the next free one. Half of the slots at most are taken. */
  #slots = new Int32Array(1_024).fill(none);
  #size = 0;
  readonly #wanted = new Uint32Array(wordsPerId);

  get size(): number {
    return this.#size;
  }

  of(id: UserId): number {
    const wanted = this.#wanted;
    let digits = 0;
    for (let at = 0; at < id.length; at += 1) {
      const code = id.charCodeAt(at);
      if (code === hyphen) continue;
      // The lower half of a digit is its value, and that of `a` is 1.
      wanted[digits >> 3] = (wanted[digits >> 3]! << 4) | (code < letterA ? code & 15 : (code & 15) + 9);
      digits += 1;
    }
    return this.#find();
  }

  /** `bytes`: 16 of them from `at` on are an id. */
  ofBytes(bytes: Buffer, at: number): number {
    for (let word = 0; word < wordsPerId; word += 1) this.#wanted[word] = bytes.readUInt32BE(at + 4 * word);
    return this.#find();
  }

  idOf(number: number): UserId {
    const at = wordsPerId * number;
    const [first, second, third, fourth] = [this.#hex(at), this.#hex(at + 1), this.#hex(at + 2), this.#hex(at + 3)];
    return `${first}-${second.slice(0, 4)}-${second.slice(4)}-${third.slice(0, 4)}-${third.slice(4)}${fourth}` as UserId;
  }

  #hex(at: number): string {
    return this.#ids[at]!.toString(16).padStart(8, '0');
  }

  #find(): number {
    const wanted = this.#wanted;
    const ids = this.#ids;
    const mask = this.#slots.length - 1;
    let slot = wanted[0]! & mask;
    for (let number = this.#slots[slot]!; number !== none; number = this.#slots[(slot = (slot + 1) & mask)]!) {
      const at = wordsPerId * number;
      if (ids[at] === wanted[0] && ids[at + 1] === wanted[1] && ids[at + 2] === wanted[2] && ids[at + 3] === wanted[3]) return number;
    }
    return this.#add(slot);
  }

  #add(slot: number): number {
    const number = this.#size++;
    this.#ids.set(this.#wanted, wordsPerId * number);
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
