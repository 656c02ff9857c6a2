import type { Clock } from '../../platform/clock.ts';
import type { RecordedCommit } from '../../events/event-log.ts';
import type { EventType } from '../../events/event-types.ts';
import type { Metrics } from '../../platform/metrics.ts';
import type { MeterCounts } from '../../meters/meter-reports.ts';
import { LiveStream, type LiveItem } from './live-stream.ts';
import { ThroughputHistory } from './throughput-history.ts';

export interface ThroughputSample {
  /** The end of the window, milliseconds since the epoch. */
  readonly at: number;
  readonly windowMs: number;
  readonly commandsPerSecond: number;
  readonly eventsPerSecond: number;
  readonly projectedPerSecond: number;
  readonly pushedPerSecond: number;
  /** Only event types that occurred in the window. `peakPerSecond` is the rate in its busiest slice. */
  readonly byType: readonly {
    readonly type: string;
    readonly amount: number;
    readonly perSecond: number;
    readonly peakPerSecond: number;
  }[];
}

export interface SampleItem extends LiveItem {
  readonly throughput: ThroughputSample;
}

export type ThroughputStream = LiveStream<SampleItem>;

interface Sampler {
  readonly streams: Set<ThroughputStream>;
  readonly stop: AbortController;
}

/** Peak rates are measured over slices of up to one second. */
const sliceMsMax = 1_000;

/**
 * Live cluster-wide throughput. Events are counted from the log, excluding RunStarted and RunEnded. The other figures come from node
 * reports. Subscribers with the same interval share a timer, which stops when the last one leaves.
 */
export class Throughput {
  readonly history: ThroughputHistory;
  readonly #clock: Clock;
  readonly #metrics: Metrics;
  readonly #samplers = new Map<number, Sampler>();
  readonly #byType = new Map<EventType, number>();
  #events = 0;
  #commands = 0;
  #projected = 0;
  #pushed = 0;
  #failure: Error | undefined;

  constructor({ clock, metrics }: { clock: Clock; metrics: Metrics }) {
    this.#clock = clock;
    this.#metrics = metrics;
    this.history = new ThroughputHistory(clock);
  }

  countCommits(commits: readonly RecordedCommit[]): void {
    const before = this.#events;
    for (const { events } of commits) {
      for (const { type } of events) {
        if (type === 'RunStarted' || type === 'RunEnded') continue;
        this.#events += 1;
        this.#byType.set(type, (this.#byType.get(type) ?? 0) + 1);
      }
    }
    this.history.add('events', this.#events - before);
  }

  countReport(report: MeterCounts): void {
    this.#commands += report.commandsAnswered;
    this.#projected += report.eventsProjected;
    this.#pushed += report.entriesPushed;
    this.history.add('commands', report.commandsAnswered);
    this.history.add('projected', report.eventsProjected);
    this.history.add('pushed', report.entriesPushed);
  }

  /** Opens a stream that emits a sample every `intervalMs` milliseconds. */
  open(intervalMs: number): ThroughputStream {
    const sampler = this.#samplers.get(intervalMs) ?? this.#start(intervalMs);
    const stream: ThroughputStream = new LiveStream({
      onEnd: () => {
        this.#metrics.subscribers.dec({ field: 'throughput' });
        sampler.streams.delete(stream);
        if (sampler.streams.size > 0) return;
        sampler.stop.abort();
        this.#samplers.delete(intervalMs);
      },
    });
    this.#metrics.subscribers.inc({ field: 'throughput' });
    sampler.streams.add(stream);
    if (this.#failure !== undefined) stream.fail(this.#failure);
    return stream;
  }

  /** Fails all current and future streams. Used when no more events can be counted. */
  fail(error: Error): void {
    this.#failure = error;
    for (const stream of this.#streams()) stream.fail(error);
  }

  close(): void {
    for (const stream of this.#streams()) stream.end();
  }

  #streams(): ThroughputStream[] {
    return [...this.#samplers.values()].flatMap(({ streams }) => [...streams]);
  }

  #start(intervalMs: number): Sampler {
    const sampler: Sampler = { streams: new Set(), stop: new AbortController() };
    this.#samplers.set(intervalMs, sampler);
    void this.#run(intervalMs, sampler);
    return sampler;
  }

  async #run(intervalMs: number, { streams, stop: { signal } }: Sampler): Promise<void> {
    const clock = this.#clock;
    const slices = Math.ceil(intervalMs / sliceMsMax);
    const sliceMs = intervalMs / slices;
    let due = clock.monotonicMs();
    while (!signal.aborted) {
      const window = new ThroughputWindow(this.#totals());
      for (let slice = 0; slice < slices; slice += 1) {
        // If the timer fires late, skip the missed slices, and keep each slice at least half its normal length.
        due = Math.max(due, clock.monotonicMs() - sliceMs / 2) + sliceMs;
        await clock.sleep(Math.max(0, due - clock.monotonicMs()), signal);
        if (signal.aborted) return;
        window.endSlice(this.#totals());
      }
      const pushed: SampleItem = { loaded: true, isRemoved: false, throughput: window.sample(clock.now()) };
      for (const stream of streams) stream.push(pushed);
    }
  }

  #totals(): Totals {
    return {
      monotonicMs: this.#clock.monotonicMs(),
      commands: this.#commands,
      events: this.#events,
      projected: this.#projected,
      pushed: this.#pushed,
      byType: new Map(this.#byType),
    };
  }
}

/** Cumulative counts at one point in time. */
interface Totals {
  readonly monotonicMs: number;
  readonly commands: number;
  readonly events: number;
  readonly projected: number;
  readonly pushed: number;
  readonly byType: ReadonlyMap<EventType, number>;
}

/** The interval that one sample covers. It is divided into slices to find peak rates. */
class ThroughputWindow {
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
