import type { Clock } from '../../../platform/clock.ts';

// Chooses the thread that writes a group to the journal. The thread pool keeps the event loop free, but each handoff costs two wake-ups,
// and on a busy machine each may have to wait for a core. That takes longer than a write to a fast disk. So while the disk is fast, the
// main thread writes large groups synchronously, blocking the event loop.

/** The minimum group size for a synchronous write. Smaller groups do not justify blocking the event loop. */
export const mainThreadCommitsMin = 32;

/** If synchronous writes average more than this, the thread pool takes over for a cooldown period. */
export const mainThreadWriteMsMax = 4;
export const mainThreadCooldownMs = 5_000;

/**
 * The weight of one write in the moving average. A slow disk is detected within tens of writes, while a single scheduling delay has no
 * effect.
 */
const weight = 1 / 32;

export interface WriteThread {
  /** Returns whether the main thread should write a group of this size. */
  isMain(commits: number): boolean;
  /** Records the duration of a write on the main thread. */
  record(ms: number): void;
}

export function createWriteThread(clock: Clock): WriteThread {
  let meanMs = 0;
  let cooldownUntil = -Infinity;
  return {
    isMain: (commits) => commits >= mainThreadCommitsMin && clock.monotonicMs() >= cooldownUntil,
    record(ms) {
      meanMs += (ms - meanMs) * weight;
      if (meanMs <= mainThreadWriteMsMax) return;
      meanMs = 0;
      cooldownUntil = clock.monotonicMs() + mainThreadCooldownMs;
    },
  };
}
