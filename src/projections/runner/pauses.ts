import type { Projection } from '../projection.ts';
import type { Clock } from '../../platform/clock.ts';

// Under load, batching a few milliseconds of commits is much cheaper than one transaction per commit. So a projection pauses after each
// batch while the next one accumulates. A commit that arrives after the pause is applied immediately.

/** Too short for users to notice. */
const defaultPauseMs: NonNullable<Projection['pauseMs']> = { min: 3, max: 25 };

/**
 * The pause grows by one millisecond for this many events in the batch. In a batch of 100, an event costs a third less than in a batch of
 * 30.
 */
const eventsPerPauseMs = 2;

/** The same ratio while a request may be waiting. Only imports and catch-ups have batches large enough to lengthen that pause. */
const eventsPerPauseMsAwaited = 16;

/** The pause depends on the batch's size rather than its duration, which varies with the other load on the machine. */
export function pauseMsAfter({ pauseMs = defaultPauseMs }: Pick<Projection, 'pauseMs'>, eventsOfBatch: number, isAwaited: boolean): number {
  if (!isAwaited && pauseMs.withoutWaiters !== undefined) return pauseMs.withoutWaiters;
  const eventsPerMs = isAwaited ? eventsPerPauseMsAwaited : eventsPerPauseMs;
  return Math.min(pauseMs.max, Math.max(pauseMs.min, eventsOfBatch / eventsPerMs));
}

/**
 * Sleeps in steps of the minimum pause. `ms` is reevaluated after each step, because a request may have started waiting for the projection.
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
const retryMs = 50;
const retryMaxMs = 500;

/** `failures` is the number of consecutive failures. */
export function retryMsAfter(failures: number): number {
  return Math.min(retryMs * 2 ** failures, retryMaxMs);
}
