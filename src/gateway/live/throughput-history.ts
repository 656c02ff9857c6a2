import { limits } from '../../config/limits.ts';
import type { Clock } from '../../platform/clock.ts';

type Kind = 'commands' | 'events' | 'projected' | 'pushed';

/** The counts of consecutive seconds, oldest first. */
export type CountsBySecond = Readonly<Record<Kind, readonly number[]>>;

/** One more than is shown, for the second that has not ended. */
const slotCount = limits.throughputHistorySeconds + 1;

/** The throughput of the last minutes, in a ring buffer. It needs no timer, so it costs an idle site nothing. */
export class ThroughputHistory {
  readonly #clock: Clock;
  readonly #startMs: number;
  readonly #slots: (Record<Kind, number> & { readonly second: number })[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#startMs = clock.monotonicMs();
  }

  add(kind: Kind, amount: number): void {
    this.#slot(this.#second())[kind] += amount;
  }

  /** Omits the current second, which is incomplete, and the time before the start, which was not measured. */
  read(): CountsBySecond {
    const now = this.#second();
    const length = Math.min(now, limits.throughputHistorySeconds);
    const counts = (kind: Kind) => Array.from({ length }, (_, index) => this.#slot(now - length + index)[kind]);
    return { commands: counts('commands'), events: counts('events'), projected: counts('projected'), pushed: counts('pushed') };
  }

  #second(): number {
    return Math.floor((this.#clock.monotonicMs() - this.#startMs) / 1_000);
  }

  #slot(second: number): Record<Kind, number> {
    const at = second % slotCount;
    if (this.#slots[at]?.second !== second) this.#slots[at] = { second, commands: 0, events: 0, projected: 0, pushed: 0 };
    return this.#slots[at];
  }
}
