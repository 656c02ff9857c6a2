import type { Clock } from '../../../platform/clock.ts';
import { LargeMap } from '../../../platform/collections/large-collections.ts';

const hourMs = 3_600_000;

/** How often something happened within the last hour, by key. */
export class Tally {
  readonly #clock: Clock;
  /** The oldest first. */
  #times = new LargeMap<string, number[]>();
  /** Keys that were not touched since the last turn. They go with the next, all at once. */
  #older = new LargeMap<string, number[]>();
  #turnedAt: number;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#turnedAt = clock.monotonicMs();
  }

  add(key: string, amount: number): void {
    const now = this.#clock.monotonicMs();
    if (now - this.#turnedAt >= hourMs) [this.#older, this.#times, this.#turnedAt] = [this.#times, new LargeMap(), now];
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

  /** Until `amount` more fit; 0 if they do now. More than `max` at once fit into an empty hour, or no waiting would help. */
  waitMs(key: string, amount: number, max: number): number {
    const times = this.#recent(key);
    const tooMany = times.length + Math.min(amount, max) - max;
    return tooMany <= 0 ? 0 : Math.max(1, Math.ceil(times[tooMany - 1]! + hourMs - this.#clock.monotonicMs()));
  }

  #recent(key: string): number[] {
    const times = this.#times.get(key) ?? this.#older.get(key) ?? [];
    const begin = this.#clock.monotonicMs() - hourMs;
    while (times.length > 0 && times[0]! <= begin) times.shift();
    return times;
  }
}
