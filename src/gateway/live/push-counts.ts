import type { Metrics } from '../../platform/metrics.ts';
import type { Meters } from '../../meters/meter-reports.ts';

/** Counts delivered subscription events and reports them in batches, so that a burst of thousands costs one metrics call. */
export class PushCounts {
  readonly #metrics: Metrics;
  readonly #meters: Pick<Meters, 'count'>;
  readonly #counts = new Map<string, number>();

  constructor({ metrics, meters }: { metrics: Metrics; meters: Pick<Meters, 'count'> }) {
    this.#metrics = metrics;
    this.#meters = meters;
  }

  /** `field` is the root field of the subscription. */
  add(field: string): void {
    if (this.#counts.size === 0) queueMicrotask(() => this.#report());
    this.#counts.set(field, (this.#counts.get(field) ?? 0) + 1);
  }

  #report(): void {
    for (const [field, amount] of this.#counts) {
      this.#metrics.pushes.inc({ field }, amount);
      // Exclude throughput samples, or watching an idle system would make it look busy.
      if (field !== 'throughput') this.#meters.count('entriesPushed', amount);
    }
    this.#counts.clear();
  }
}
