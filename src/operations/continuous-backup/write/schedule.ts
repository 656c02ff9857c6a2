import { limits } from '../../../config/limits.ts';
import type { Clock } from '../../../platform/clock.ts';

/** When an hourly task is due. After a failure it is due sooner, with a pause that doubles. */
export interface Schedule {
  isDue(): boolean;
  note(outcome: 'done' | 'failed'): void;
}

export function createSchedule(clock: Clock): Schedule {
  let ranAt = -Infinity;
  let retryMs: number | undefined;
  return {
    // The clock may have been set back.
    isDue: () => Math.abs(clock.now() - ranAt) >= (retryMs ?? limits.backupUpkeepIntervalMs),
    note(outcome) {
      ranAt = clock.now();
      retryMs = outcome === 'done' ? undefined : Math.min(limits.backupUpkeepIntervalMs, retryMs ? 2 * retryMs : limits.backupRetryMsMin);
    },
  };
}
