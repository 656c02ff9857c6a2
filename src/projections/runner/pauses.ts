import type { Projection } from '../projection.ts';
import { exponentialBackoffMs } from '../../platform/backoff.ts';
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

/** The pause after a batch. It takes one timer, because waking up repeatedly would cost a quiet site more than its batches do. */
export class BatchPause {
  readonly #clock: Clock;
  #reconsider: (() => void) | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Resolves when `ms()` has passed since the call, or when `signal` aborts. */
  wait(ms: () => number, signal: AbortSignal): Promise<void> {
    const startedAt = this.#clock.monotonicMs();
    return new Promise((resolve) => {
      if (signal.aborted) return resolve();
      let plannedMs = ms();
      const end = () => {
        cancel();
        signal.removeEventListener('abort', end);
        this.#reconsider = undefined;
        resolve();
      };
      let cancel = this.#clock.after(plannedMs, end);
      signal.addEventListener('abort', end);
      this.#reconsider = () => {
        if (ms() >= plannedMs) return;
        plannedMs = ms();
        cancel();
        cancel = this.#clock.after(Math.max(0, startedAt + plannedMs - this.#clock.monotonicMs()), end);
      };
    });
  }

  /** Evaluates `ms` again, because a request has started to wait for the projection. */
  shorten(): void {
    this.#reconsider?.();
  }
}

/** How often a pause between the steps of a cleanup looks for new events. */
export const cleanupPollMs = defaultPauseMs.min;

/** The bounds of the exponential backoff while the database or the log is unavailable. */
const retryMsMin = 50;
const retryMsMax = 500;

/** `failures` is the number of consecutive failures. */
export function retryMsAfter(failures: number): number {
  return exponentialBackoffMs(failures + 1, retryMsMin, retryMsMax);
}
