import type { Projection } from '../projection.ts';
import type { Clock } from '../../platform/clock.ts';

// Under load, batching a few milliseconds of commits is much cheaper than one transaction per commit. So a projection pauses after each
// batch while the next one accumulates. A commit that arrives after the pause is applied immediately.

/** The default pause is too short for users to notice. */
const defaultPauseMs: NonNullable<Projection['pauseMs']> = { min: 3, max: 25 };

/**
 * While nobody is waiting, the pause is one millisecond per event of the batch, up to this limit. It therefore builds up only from about
 * 1,000 events per second, where CPU is scarce. A fixed pause would also save CPU at lower rates, but make queries without `atLeast` stale.
 */
const pauseMsMaxWithoutWaiters = 50;

/** Events per millisecond of pause while a request or subscriber is waiting. Only imports and catch-ups lengthen that pause. */
const eventsPerPauseMs = 16;

/** The pause depends on the batch's size rather than its duration, which varies with the other load on the machine. */
export function pauseMsAfter({ pauseMs = defaultPauseMs }: Pick<Projection, 'pauseMs'>, eventCount: number, hasWaiters: boolean): number {
  if (hasWaiters) return Math.min(pauseMs.max, Math.max(pauseMs.min, eventCount / eventsPerPauseMs));
  return pauseMs.withoutWaiters ?? Math.min(pauseMsMaxWithoutWaiters, Math.max(pauseMs.min, eventCount));
}

/**
 * Sleeps in steps of the minimum pause, so the total is rounded up to whole steps. `ms` is reevaluated after each step, because a request
 * may have started waiting for the projection.
 */
export async function pause(
  { pauseMs = defaultPauseMs }: Pick<Projection, 'pauseMs'>,
  clock: Clock,
  ms: () => number,
  signal: AbortSignal,
) {
  for (let pausedMs = 0; pausedMs < ms() && !signal.aborted; pausedMs += pauseMs.min) await clock.sleep(pauseMs.min, signal);
}

/** The bounds of the exponential backoff while the database or the log is unavailable. */
const retryMsMin = 50;
const retryMsMax = 500;

/** `failures` is the number of consecutive failures. */
export function retryMsAfter(failures: number): number {
  return Math.min(retryMsMin * 2 ** failures, retryMsMax);
}
