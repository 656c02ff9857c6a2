import type { EventType } from '../../events/event-types.ts';

export interface ThroughputSample {
  /** The end of the window, milliseconds since the epoch. */
  readonly at: number;
  readonly windowMs: number;
  readonly commandsPerSecond: number;
  readonly eventsPerSecond: number;
  readonly projectedPerSecond: number;
  readonly pushedPerSecond: number;
  /** The types of events that there were any of. `peakPerSecond`: in the busiest slice of the window. */
  readonly byType: readonly {
    readonly type: string;
    readonly amount: number;
    readonly perSecond: number;
    readonly peakPerSecond: number;
  }[];
}

/** What was counted up to a moment. */
export interface Totals {
  readonly monotonicMs: number;
  readonly commands: number;
  readonly events: number;
  readonly projected: number;
  readonly pushed: number;
  readonly byType: ReadonlyMap<EventType, number>;
}

/** The time that one sample is about. It ends after some slices, of which the busiest gives the peaks. */
export class ThroughputWindow {
  readonly #start: Totals;
  readonly #peaks = new Map<EventType, number>();
  #end: Totals;

  constructor(start: Totals) {
    this.#start = start;
    this.#end = start;
  }

  endSlice(now: Totals): void {
    const seconds = Math.max(now.monotonicMs - this.#end.monotonicMs, 1) / 1_000;
    for (const [type, total] of now.byType) {
      const rate = (total - (this.#end.byType.get(type) ?? 0)) / seconds;
      this.#peaks.set(type, Math.max(this.#peaks.get(type) ?? 0, rate));
    }
    this.#end = now;
  }

  sample(at: number): ThroughputSample {
    const [start, end] = [this.#start, this.#end];
    const windowMs = Math.max(end.monotonicMs - start.monotonicMs, 1);
    const perSecond = (amount: number) => (amount * 1_000) / windowMs;
    const byType = [...end.byType]
      .map(([type, total]) => ({ type, amount: total - (start.byType.get(type) ?? 0) }))
      .filter(({ amount }) => amount > 0)
      .map(({ type, amount }) => ({ type, amount, perSecond: perSecond(amount), peakPerSecond: this.#peaks.get(type) ?? 0 }))
      .toSorted((a, b) => a.type.localeCompare(b.type));
    return {
      at,
      windowMs: Math.round(windowMs),
      commandsPerSecond: perSecond(end.commands - start.commands),
      eventsPerSecond: perSecond(end.events - start.events),
      projectedPerSecond: perSecond(end.projected - start.projected),
      pushedPerSecond: perSecond(end.pushed - start.pushed),
      byType,
    };
  }
}
