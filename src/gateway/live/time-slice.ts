import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Clock } from '../../platform/clock.ts';

/** How long a loop over many subscribers may run before it yields. */
const sliceMs = 10;

/** Reading the clock costs more than most steps, so it is only checked periodically. */
const stepsPerClockCheck = 64;

/** Lets a long loop yield to the event loop. */
export class TimeSlice {
  readonly #clock: Clock;
  #startedAt: number;
  #steps = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#startedAt = clock.monotonicMs();
  }

  /** Call after each step. Returns a promise to await once the time slice is used up. */
  step(): Promise<void> | undefined {
    this.#steps += 1;
    if (this.#steps % stepsPerClockCheck !== 0 || this.#clock.monotonicMs() - this.#startedAt < sliceMs) return undefined;
    return this.#pause();
  }

  async #pause(): Promise<void> {
    await nextTurn();
    this.#startedAt = this.#clock.monotonicMs();
  }
}
