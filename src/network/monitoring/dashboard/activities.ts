import type { Clock } from '../../../platform/clock.ts';
import { activityKinds, stages, type Activity, type ActivityKind, type Stage, type StageSums } from '../../../meters/activity-reports.ts';

/** The sliding window for rates and latencies. */
const windowMs = 10_000;
/** The window of `latestTimes`, which has enough samples on a small site too. */
const longWindowMs = 60_000;
/** A node reports only changes, so a silent one may be idle or gone. Its totals are kept for this long. */
const silenceMsMax = 24 * 3_600_000;
/** A node that has been silent for this long is no longer replaying. */
const replaySilenceMsMax = 600_000;

const noSamples: StageSums = { count: 0, seconds: 0, bounds: [], within: [] };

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
    const now = this.#clock.monotonicMs();
    reports.push({ at: now, activity });
    while (reports.length > 1 && reports[1]!.at <= now - longWindowMs) reports.shift();
    this.#reportsByNode.set(activity.nodeId, reports);
    for (const [id, each] of this.#reportsByNode) if (each.at(-1)!.at < now - silenceMsMax) this.#reportsByNode.delete(id);
  }

  rates(): ActivityRate[] {
    const spans = this.#spans(windowMs);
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

  times(lengthMs = windowMs): StageTime[] {
    const spans = this.#spans(lengthMs);
    return stages.map((stage) =>
      toStageTime(
        stage,
        spans.map(({ first, last }) => [first.times[stage], last.times[stage]]),
      ),
    );
  }

  /** The latencies of the last minute. For a stage that was idle, they are those since the nodes started. */
  latestTimes(): StageTime[] {
    const spans = this.#spans(longWindowMs);
    const sinceStart = (stage: Stage) =>
      toStageTime(
        stage,
        spans.map(({ last }) => [noSamples, last.times[stage]]),
      );
    return this.times(longWindowMs).map((time) => (time.medianMs === null ? sinceStart(time.stage) : time));
  }

  /** The replay in progress on any node, or null. */
  replay(): Activity['replay'] {
    const since = this.#clock.monotonicMs() - replaySilenceMsMax;
    const latest = [...this.#reportsByNode.values()].map((reports) => reports.at(-1)!);
    return latest.find(({ at, activity }) => at > since && activity.replay !== null)?.activity.replay ?? null;
  }

  /** Returns each node's first and last report for the window. A node that has stopped reporting contributes nothing. */
  #spans(lengthMs: number): { readonly first: Activity; readonly last: Activity }[] {
    const since = this.#clock.monotonicMs() - lengthMs;
    return [...this.#reportsByNode.values()].map((reports) => ({
      // The last report before the window is the baseline.
      first: (reports.findLast(({ at }) => at <= since) ?? reports[0]!).activity,
      last: reports.at(-1)!.activity,
    }));
  }
}

function toStageTime(stage: Stage, spans: readonly (readonly [StageSums, StageSums])[]): StageTime {
  return { stage, medianMs: quantile(0.5, spans), slowMs: quantile(0.95, spans) };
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
