import type { Clock } from '../../../platform/clock.ts';
import { LargeMap } from '../../../platform/collections/large-collections.ts';

const hourMs = 3_600_000;

/** Counts events per key over a sliding one-hour window. */
export class SlidingWindowCounters {
  readonly #clock: Clock;
  /** Timestamps, oldest first. */
  #times = new LargeMap<string, number[]>();
  /** The previous generation. Keys that are not written again before the next rotation are dropped with it. */
  #older = new LargeMap<string, number[]>();
  #rotatedAt: number;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#rotatedAt = clock.monotonicMs();
  }

  add(key: string, amount: number): void {
    const now = this.#clock.monotonicMs();
    if (now - this.#rotatedAt >= hourMs) [this.#older, this.#times, this.#rotatedAt] = [this.#times, new LargeMap(), now];
    const times = this.#recent(key);
    for (let added = 0; added < amount; added += 1) times.push(now);
    this.#times.set(key, times);
  }

  refund(key: string, amount: number): void {
    const times = this.#recent(key);
    times.splice(-amount, amount);
    if (times.length === 0) this.#times.delete(key);
  }

  has(key: string): boolean {
    return this.#recent(key).length > 0;
  }

  /**
   * Returns the time until `amount` more events are allowed, or 0. An amount above `max` is allowed when the window is empty, because it
   * could otherwise never pass.
   */
  waitMs(key: string, amount: number, max: number): number {
    const times = this.#recent(key);
    const excess = times.length + Math.min(amount, max) - max;
    return excess <= 0 ? 0 : Math.max(1, Math.ceil(times[excess - 1]! + hourMs - this.#clock.monotonicMs()));
  }

  #recent(key: string): number[] {
    const times = this.#times.get(key) ?? this.#older.get(key) ?? [];
    const windowStart = this.#clock.monotonicMs() - hourMs;
    while (times.length > 0 && times[0]! <= windowStart) times.shift();
    return times;
  }
}
