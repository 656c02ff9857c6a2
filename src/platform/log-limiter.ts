import type { Clock } from './clock.ts';

/** Limits repeated log messages, so that a peer that sends invalid data cannot fill the disk. */
const logIntervalMs = 10_000;

/**
 * Returns a function that runs its callback at most once per `intervalMs`, passing the number of calls suppressed since the last run.
 * Use it to log errors, because a broken dependency can fail in the same way a thousand times per second.
 */
export function createLogLimiter(clock: Clock, intervalMs = logIntervalMs) {
  let quietUntil = -Infinity;
  let skipped = 0;

  return function limitLog(work: (skipped: number) => void): void {
    if (clock.monotonicMs() < quietUntil) {
      skipped++;
      return;
    }
    quietUntil = clock.monotonicMs() + intervalMs;
    work(skipped);
    skipped = 0;
  };
}
