import type { Clock } from './clock.ts';

/** At most one line of the log about the same trouble in this time: somebody who sends nonsense must not fill the disk. */
const logIntervalMs = 10_000;

/** Does something at most once in `everyMs`, and says how often it was skipped since: a broken system fails a thousand times a second in the same way. */
export function createRarely(clock: Clock, everyMs = logIntervalMs) {
  let quietUntil = -Infinity;
  let skipped = 0;

  return function rarely(work: (skipped: number) => void): void {
    if (clock.monotonicMs() < quietUntil) {
      skipped++;
      return;
    }
    quietUntil = clock.monotonicMs() + everyMs;
    work(skipped);
    skipped = 0;
  };
}
