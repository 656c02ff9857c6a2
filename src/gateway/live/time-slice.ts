import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Clock } from '../../platform/clock.ts';

/** How long a loop over many subscribers may run before other requests have a turn. */
const sliceMs = 10;

/** Steps between two looks at the clock, which costs more than most steps. */
const stepsPerLook = 64;

/** Lets a long loop pause. */
export class TimeSlice {
  readonly #clock: Clock;
  #began: number;
  #steps = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#began = clock.monotonicMs();
  }

  /** Call it after each step. When the time is up it returns a promise to wait for. */
  step(): Promise<void> | undefined {
    this.#steps += 1;
    if (this.#steps % stepsPerLook !== 0 || this.#clock.monotonicMs() - this.#began < sliceMs) return undefined;
    return this.#pause();
  }

  async #pause(): Promise<void> {
    await nextTurn();
    this.#began = this.#clock.monotonicMs();
  }
}
