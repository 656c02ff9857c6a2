import type { Clock } from '../../../platform/clock.ts';
import { activityKinds, stages, type Activity, type ActivityKind, type Stage, type StageSums } from '../../../meters/activity-reports.ts';

/** The sliding window for rates and latencies. */
const windowMs = 10_000;

/** These types are hidden because, on a small site, the timing of a message can reveal who sent it. */
const privateTypes = new Set([
  'SendMessage',
  'DeleteMessage',
  'LikeMessage',
  'UnlikeMessage',
  'RecordEmailAddress',
  'messageChanges',
  'standingChanges',
]);

export interface ActivityRate {
  readonly kind: ActivityKind;
  readonly type: string;
  readonly perSecond: number;
}

/** A stage's median and 95th percentile latency. Null if there were no samples. */
export interface StageTime {
  readonly stage: Stage;
  readonly medianMs: number | null;
  readonly slowMs: number | null;
}

interface ReceivedReport {
  readonly at: number;
  readonly activity: Activity;
}

/** Cluster-wide rates and latencies, computed from the cumulative counts that nodes report. */
export class Activities {
  readonly #clock: Clock;
  readonly #reportsByNode = new Map<string, ReceivedReport[]>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  record(activity: Activity): void {
    const reports = this.#reportsByNode.get(activity.nodeId) ?? [];
    reports.push({ at: this.#clock.monotonicMs(), activity });
    this.#reportsByNode.set(activity.nodeId, reports);
  }

  rates(): ActivityRate[] {
    const spans = this.#spans();
    return activityKinds.flatMap((kind) => {
      const amounts = new Map<string, number>();
      for (const { first, last } of spans) {
        for (const [type, count] of Object.entries(last.counts[kind]))
          amounts.set(type, (amounts.get(type) ?? 0) + count - (first.counts[kind][type] ?? 0));
      }
      return [...amounts]
        .filter(([type, amount]) => amount > 0 && !privateTypes.has(type))
        .map(([type, amount]) => ({ kind, type, perSecond: (amount * 1_000) / windowMs }))
        .toSorted((a, b) => b.perSecond - a.perSecond);
    });
  }

  times(): StageTime[] {
    const spans = this.#spans();
    return stages.map((stage) => {
      const within = (share: number) =>
        quantile(
          share,
          spans.map(({ first, last }) => [first.times[stage], last.times[stage]] as const),
        );
      return { stage, medianMs: within(0.5), slowMs: within(0.95) };
    });
  }

  /** The replay in progress on any node, or null. */
  replay(): Activity['replay'] {
    return this.#spans().find(({ last }) => last.replay !== null)?.last.replay ?? null;
  }

  /** Returns each node's first and last report for the window. A node that has stopped reporting contributes nothing. */
  #spans(): { readonly first: Activity; readonly last: Activity }[] {
    const since = this.#clock.monotonicMs() - windowMs;
    return [...this.#reportsByNode].flatMap(([id, reports]) => {
      // The last report before the window is the baseline.
      while (reports.length > 1 && reports[1]!.at <= since) reports.shift();
      const [first, last] = [reports[0]!, reports.at(-1)!];
      // Drop nodes that have left the cluster.
      if (last.at < since - 60 * windowMs) this.#reportsByNode.delete(id);
      return [{ first: first.activity, last: last.activity }];
    });
  }
}

/** Estimates a quantile from histograms, interpolating linearly within a bucket. */
function quantile(share: number, spans: readonly (readonly [StageSums, StageSums])[]): number | null {
  const count = spans.reduce((sum, [first, last]) => sum + last.count - first.count, 0);
  if (count === 0) return null;
  const bounds = spans.find(([, last]) => last.bounds.length > 0)![1].bounds;
  let [below, lower] = [0, 0];
  for (const [index, bound] of bounds.entries()) {
    const within = spans.reduce((sum, [first, last]) => sum + (last.within[index] ?? 0) - (first.within[index] ?? 0), 0);
    if (within >= count * share) return (lower + ((bound - lower) * (count * share - below)) / Math.max(within - below, 1)) * 1_000;
    [below, lower] = [within, bound];
  }
  return lower * 1_000;
}
