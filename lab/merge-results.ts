import { Distribution, bucketCenterMs, type Latency } from '../src/operations/load/distribution.ts';
import type { Figures } from '../src/operations/load/measurements.ts';
import type { LoadResult } from '../src/operations/load/run-load.ts';

/** Merges the results of all client processes. */
export function mergeResults(parts: readonly LoadResult[]): LoadResult {
  const seconds = Math.max(...parts.map((part) => part.perSecond.length));
  const sum = (of: (part: LoadResult) => number) => parts.reduce((total, part) => total + of(part), 0);
  return {
    startedAt: parts.map(({ startedAt }) => startedAt).toSorted()[0]!,
    seconds: Math.max(...parts.map((part) => part.seconds)),
    beginning: mergeFigures(parts.map(({ beginning }) => beginning)),
    whole: mergeFigures(parts.map(({ whole }) => whole)),
    perSecond: Array.from({ length: seconds }, (_, index) => ({
      at: index + 1,
      figures: mergeFigures(parts.flatMap(({ perSecond }) => perSecond[index]?.figures ?? [])),
    })),
    writing: [...new Set(parts.flatMap(({ writing }) => writing))],
    clientLateP99: Math.max(...parts.map(({ clientLateP99 }) => clientLateP99)),
    leftOut: sum(({ leftOut }) => leftOut),
    pushesMissing: sum(({ pushesMissing }) => pushesMissing),
  };
}

export function mergeFigures(all: readonly Figures[]): Figures {
  const names = [...new Set(all.flatMap(({ operations }) => Object.keys(operations)))];
  return {
    operations: Object.fromEntries(names.map((name) => [name, mergeLatencies(all.flatMap(({ operations }) => operations[name] ?? []))])),
    pushes: mergeLatencies(all.map(({ pushes }) => pushes)),
    errors: addUp(all.map(({ errors }) => errors)),
    refusals: addUp(all.map(({ refusals }) => refusals)),
  };
}

export function mergeLatencies(all: readonly Latency[]): Latency {
  const whole = new Distribution();
  for (const latency of all) whole.add(latency);
  return whole.toJSON();
}

/** In milliseconds. */
export function meanOf({ count, buckets }: Latency): number {
  return buckets.reduce((sum, [bucket, values]) => sum + bucketCenterMs(bucket) * values, 0) / Math.max(1, count);
}

function addUp(all: readonly Readonly<Record<string, number>>[]): Record<string, number> {
  const total: Record<string, number> = {};
  for (const counts of all) for (const [code, count] of Object.entries(counts)) total[code] = (total[code] ?? 0) + count;
  return total;
}
