import type { Clock } from '../../../platform/clock.ts';
import { activityKinds, stages } from '../../../meters/activity-reports.ts';
import type { Activity, ActivityKind, Stage, StageSums } from '../../../meters/activity-reports.ts';

/** Figures are about this time. */
const windowMs = 10_000;

/** Among few people, even the moment of a message says who wrote it. */
const privateTypes = new Set(['SendMessage', 'DeleteMessage', 'LikeMessage', 'UnlikeMessage', 'messageChanges', 'standingChanges']);

export interface ActivityRate {
  readonly kind: ActivityKind;
  readonly type: string;
  readonly perSecond: number;
}

/** How long a stage takes, in milliseconds: half of all, and 95 of 100, took at most so long. Null where nothing passed. */
export interface StageTime {
  readonly stage: Stage;
  readonly medianMs: number | null;
  readonly slowMs: number | null;
}

interface Heard {
  readonly at: number;
  readonly activity: Activity;
}

/** What all nodes together do just now, from the sums that they report. */
export class Activities {
  readonly #clock: Clock;
  readonly #heard = new Map<string, Heard[]>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  hear(activity: Activity): void {
    const reports = this.#heard.get(activity.nodeId) ?? [];
    reports.push({ at: this.#clock.monotonicMs(), activity });
    this.#heard.set(activity.nodeId, reports);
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

  /** The replay that runs on any node. */
  replay(): Activity['replay'] {
    return this.#spans().find(({ last }) => last.replay !== null)?.last.replay ?? null;
  }

  /** The first and the last report of each node that are about the window. A silent node reports nothing. */
  #spans(): { readonly first: Activity; readonly last: Activity }[] {
    const since = this.#clock.monotonicMs() - windowMs;
    return [...this.#heard].flatMap(([id, reports]) => {
      // The last one before the window is where it begins.
      while (reports.length > 1 && reports[1]!.at <= since) reports.shift();
      const [first, last] = [reports[0]!, reports.at(-1)!];
      // Nodes that are gone leave nothing behind.
      if (last.at < since - 60 * windowMs) this.#heard.delete(id);
      return [{ first: first.activity, last: last.activity }];
    });
  }
}

/** Between two bounds the times are taken to be spread evenly. */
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
