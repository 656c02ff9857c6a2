import type { Clock } from '../../../platform/clock.ts';

/** Counts per key in fixed windows of one minute, so it holds only the keys of the current minute. */
export class MinuteCounter {
  readonly #clock: Clock;
  readonly #max: number;
  readonly #counts = new Map<string, number>();
  #startedAt = -Infinity;

  constructor(clock: Clock, max: number) {
    this.#clock = clock;
    this.#max = max;
  }

  isExhausted(key: string): boolean {
    return this.#count(key) >= this.#max;
  }

  /** Returns the new count. A negative amount takes an earlier one back. */
  add(key: string, amount = 1): number {
    const count = Math.max(0, this.#count(key) + amount);
    this.#counts.set(key, count);
    return count;
  }

  #count(key: string): number {
    const now = this.#clock.monotonicMs();
    if (now - this.#startedAt >= 60_000) {
      this.#startedAt = now;
      this.#counts.clear();
    }
    return this.#counts.get(key) ?? 0;
  }
}
