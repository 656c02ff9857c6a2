import { hash } from 'node:crypto';

/** A slot has the two halves of a digest, and the value. The value 0 marks a free slot. */
const slotLength = 3;
const initialSlots = 8;
const loadFactorMax = 0.75;

interface Shard {
  slots: Float64Array;
  size: number;
}

/**
 * Maps strings to positive numbers in 32 to 64 bytes per entry, outside the JavaScript heap. It stores 96 bits of each key's SHA-256 hash
 * instead of the key. It consists of 256 hash tables with linear probing, so that growing never copies much at once.
 */
export class DigestMap {
  readonly #shards: Shard[] = [];

  get bytes(): number {
    return this.#shards.reduce((sum, { slots }) => sum + slots.byteLength, 0);
  }

  /** Returns 0 for an unknown key. */
  get(key: string): number {
    const { shard, high, low } = this.#locate(key);
    return shard.slots[findSlot(shard.slots, high, low) + 2]!;
  }

  /** Stores the value, unless the key already has a higher one. */
  raise(key: string, value: number): void {
    const { shard, high, low } = this.#locate(key);
    const at = findSlot(shard.slots, high, low);
    const known = shard.slots[at + 2]!;
    shard.slots.set([high, low, Math.max(known, value)], at);
    if (known === 0) shard.size += 1;
    if (shard.size * slotLength > shard.slots.length * loadFactorMax) shard.slots = grow(shard.slots);
  }

  #locate(key: string): { shard: Shard; high: number; low: number } {
    const digest = hash('sha256', key, 'buffer');
    const shard = (this.#shards[digest[0]!] ??= { slots: new Float64Array(initialSlots * slotLength), size: 0 });
    return { shard, high: digest.readUIntBE(1, 6), low: digest.readUIntBE(7, 6) };
  }
}

/** Returns the offset of the digest's slot, or of the free slot where it belongs. */
function findSlot(slots: Float64Array, high: number, low: number): number {
  let at = (high * slotLength) % slots.length;
  while (slots[at + 2] !== 0 && (slots[at] !== high || slots[at + 1] !== low)) at = (at + slotLength) % slots.length;
  return at;
}

function grow(slots: Float64Array): Float64Array {
  const grown = new Float64Array(slots.length * 2);
  for (let at = 0; at < slots.length; at += slotLength)
    if (slots[at + 2] !== 0) grown.set(slots.subarray(at, at + slotLength), findSlot(grown, slots[at]!, slots[at + 1]!));
  return grown;
}
