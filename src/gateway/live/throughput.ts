import type { Clock } from '../../clock.ts';
import type { RecordedCommit } from '../../events/event-log.ts';
import type { EventType } from '../../events/event-types.ts';
import type { Metrics } from '../../metrics.ts';
import type { MeterCounts } from '../../meters/meter-reports.ts';
import { LiveStream } from './live-stream.ts';
import type { Pushed } from './pushed.ts';
import { ThroughputWindow } from './throughput-window.ts';
import type { ThroughputSample, Totals } from './throughput-window.ts';

/** A sample as it is pushed. */
export interface PushedSample extends Pushed {
  readonly throughput: ThroughputSample;
}

export type ThroughputStream = LiveStream<PushedSample>;

interface Sampler {
  readonly streams: Set<ThroughputStream>;
  readonly stop: AbortController;
}

/** The peak is the rate of the busiest slice: of a second, or of the whole window if that is shorter. */
const sliceMsMax = 1_000;

/**
 * Live figures of the whole system. Events are counted as they come from the log, without the bookkeeping of runs. Everything else is what the nodes
 * report. Subscribers of the same window share a timer; without subscribers there is none.
 */
export class Throughput {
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
  }

  countCommits(commits: readonly RecordedCommit[]): void {
    for (const { events } of commits) {
      for (const { type } of events) {
        if (type === 'RunStarted' || type === 'RunEnded') continue;
        this.#events += 1;
        this.#byType.set(type, (this.#byType.get(type) ?? 0) + 1);
      }
    }
  }

  countReport(report: MeterCounts): void {
    this.#commands += report.commandsAnswered;
    this.#projected += report.eventsProjected;
    this.#pushed += report.entriesPushed;
  }

  /** A stream of a sample every `everyMs` milliseconds. */
  open(everyMs: number): ThroughputStream {
    const sampler = this.#samplers.get(everyMs) ?? this.#start(everyMs);
    const stream: ThroughputStream = new LiveStream({
      onEnd: () => {
        this.#metrics.subscribers.dec({ field: 'throughput' });
        sampler.streams.delete(stream);
        if (sampler.streams.size > 0) return;
        sampler.stop.abort();
        this.#samplers.delete(everyMs);
      },
    });
    this.#metrics.subscribers.inc({ field: 'throughput' });
    sampler.streams.add(stream);
    if (this.#failure !== undefined) stream.fail(this.#failure);
    return stream;
  }

  /** Ends all streams with an error, and later ones at once: there is nothing more to count. */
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

  #start(everyMs: number): Sampler {
    const sampler: Sampler = { streams: new Set(), stop: new AbortController() };
    this.#samplers.set(everyMs, sampler);
    void this.#run(everyMs, sampler);
    return sampler;
  }

  async #run(everyMs: number, { streams, stop: { signal } }: Sampler): Promise<void> {
    const clock = this.#clock;
    const slices = Math.ceil(everyMs / sliceMsMax);
    const sliceMs = everyMs / slices;
    let due = clock.monotonicMs();
    while (!signal.aborted) {
      const window = new ThroughputWindow(this.#totals());
      for (let slice = 0; slice < slices; slice += 1) {
        // A busy process is late. It skips what it has missed, and no slice gets shorter than half of its time.
        due = Math.max(due, clock.monotonicMs() - sliceMs / 2) + sliceMs;
        await clock.sleep(Math.max(0, due - clock.monotonicMs()), signal);
        if (signal.aborted) return;
        window.endSlice(this.#totals());
      }
      const pushed: PushedSample = { loaded: true, gone: false, throughput: window.sample(clock.now()) };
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
