import type { Metrics } from '../../platform/metrics.ts';
import type { Meters } from '../../meters/meter-reports.ts';

/** Counts pushes, and reports them as sums: a burst of thousands costs the metrics one call. */
export class PushCounts {
  readonly #metrics: Metrics;
  readonly #meters: Pick<Meters, 'count'>;
  readonly #counts = new Map<string, number>();

  constructor({ metrics, meters }: { metrics: Metrics; meters: Pick<Meters, 'count'> }) {
    this.#metrics = metrics;
    this.#meters = meters;
  }

  /** `field`: the field of the Subscription type. */
  add(field: string): void {
    if (this.#counts.size === 0) queueMicrotask(() => this.#report());
    this.#counts.set(field, (this.#counts.get(field) ?? 0) + 1);
  }

  #report(): void {
    for (const [field, amount] of this.#counts) {
      this.#metrics.pushes.inc({ field }, amount);
      // A sample of the throughput is no entry: an idle system must not seem to work because somebody watches it.
      if (field !== 'throughput') this.#meters.count('entriesPushed', amount);
    }
    this.#counts.clear();
  }
}
