import { randomBytes } from 'node:crypto';

/** An injectable source of randomness, so that a run can be reproduced from a seed. */
export interface Random {
  /** Random bytes. Without a seed they come from the operating system. */
  bytes(count: number): Uint8Array;
  /** A float in [0, 1). */
  float(): number;
}

/** Random bytes are fetched in bulk, because fetching 16 costs as much as fetching thousands, and every command needs some. */
const poolBytes = 4096;
let pool = new Uint8Array();
let taken = 0;

export const systemRandom: Random = {
  bytes(count) {
    if (count > poolBytes / 4) return randomBytes(count);
    if (taken + count > pool.length) {
      pool = randomBytes(poolBytes);
      taken = 0;
    }
    const bytes = new Uint8Array(pool.subarray(taken, taken + count));
    // The bytes may become a secret token, so erase them from the pool.
    pool.fill(0, taken, taken + count);
    taken += count;
    return bytes;
  },
  float: () => Math.random(),
};

/** The same seed gives the same numbers, in every version. Not for secrets. Source: Mulberry32 by Tommy Ettinger, public domain. */
export function seededRandom(seed: number): Random {
  let state = seed >>> 0;
  const float = () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 0x1_0000_0000;
  };
  return {
    float,
    bytes: (count) => Uint8Array.from({ length: count }, () => Math.floor(float() * 256)),
  };
}
