import type { Clock } from '../../../platform/clock.ts';

// Which thread writes a group of commits to the journal? Another thread works beside everything else, but to hand a group over costs two wake-ups. Where
// other threads compute, each of them may also wait for a core. That is more than a fast disk takes. So the main thread writes large groups itself, as long
// as the disk is fast. Everything else waits then.

/** Commits of a group from which on the main thread writes it. For a smaller one it would not be worth the wait. */
export const mainThreadCommitsMin = 32;

/** Longest mean time of such a write. On a slower disk another thread writes, until the main thread tries again after a rest. */
export const mainThreadWriteMsMax = 4;
export const mainThreadWriteRestMs = 5_000;

/** Of one write in the mean: a slow disk is noticed after some ten, and a single long wait for a core changes nothing. */
const weight = 1 / 32;

export interface WriteThread {
  /** Does the main thread write a group of so many commits? */
  isMain(commits: number): boolean;
  /** How long the main thread took for one. */
  took(ms: number): void;
}

export function createWriteThread(clock: Clock): WriteThread {
  let meanMs = 0;
  let restUntil = -Infinity;
  return {
    isMain: (commits) => commits >= mainThreadCommitsMin && clock.monotonicMs() >= restUntil,
    took(ms) {
      meanMs += (ms - meanMs) * weight;
      if (meanMs <= mainThreadWriteMsMax) return;
      meanMs = 0;
      restUntil = clock.monotonicMs() + mainThreadWriteRestMs;
    },
  };
}
