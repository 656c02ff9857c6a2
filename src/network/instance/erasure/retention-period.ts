import type { EventLog } from '../../../events/event-log.ts';
import { settlesWithin } from '../../../platform/clock.ts';
import type { Clock } from '../../../platform/clock.ts';
import { readSchedule } from './schedule.ts';

const dayMs = 24 * 3_600_000;
const cacheTtlMs = 1_000;
/** How long a request waits for the log before it uses the cached value. */
const readTimeoutMs = 500;

/** Returns a function that gives the number of days within which the schedule erases deleted content, or null. It never fails. */
export function createRetentionPeriod(log: EventLog, clock: Clock): () => Promise<number | null> {
  let days: number | null = null;
  let refreshedAt = -Infinity;
  let refreshing: Promise<unknown> | undefined;

  async function refresh(): Promise<void> {
    const { intervalMs, graceMs } = await readSchedule(log);
    days = intervalMs === null ? null : Math.ceil((intervalMs + graceMs) / dayMs);
  }

  return async () => {
    if (clock.monotonicMs() - refreshedAt >= cacheTtlMs) {
      refreshedAt = clock.monotonicMs();
      refreshing = settlesWithin(readTimeoutMs, refresh(), clock);
    }
    await refreshing;
    return days;
  };
}
