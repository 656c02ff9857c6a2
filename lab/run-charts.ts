import type { Latency } from '../src/operations/load/distribution.ts';
import type { Figures } from '../src/operations/load/measurements.ts';
import type { LoadResult } from '../src/operations/load/run-load.ts';
import type { Chart, Line } from './chart.ts';
import { meanCpu } from './cpu-meter.ts';
import { mergeLatencies } from './merge-results.ts';
import type { LabResult } from './run.ts';

/** Further components use little CPU and would clutter the chart. */
const partsMax = 4;

export function chartsOfRun(result: LabResult): Chart[] {
  const hasPushes = result.load.whole.pushes.count > 0;
  return [throughputChart(result), ...latencyCharts(result), ...(hasPushes ? [deliveryChart(result)] : []), cpuChart(result)];
}

export function throughputChart(result: LabResult): Chart {
  const responses = operationsOf(result).map(({ count }) => count);
  const errors = mapSeconds(result, (figures) => Object.values(figures.errors).reduce((sum, count) => sum + count, 0));
  const lines = [
    { name: 'responses', values: responses },
    { name: 'errors', values: errors },
  ];
  return { title: 'Responses', unit: 'per second', lines, bands: bandsOf(result) };
}

/** Reads and writes are charted separately, because they depend on different servers. */
export function latencyCharts(result: LabResult): Chart[] {
  const seconds = mapSeconds(result, (figures) => splitReadsAndWrites(result.load, figures));
  return (
    [
      ['Latency, p50', 'p50'],
      ['Latency, p99', 'p99'],
    ] as const
  ).map(([title, percentile]) => ({
    title,
    unit: 'ms, from the scheduled start',
    lines: (['reading', 'writing'] as const).map((name) => ({
      name,
      values: seconds.map(({ [name]: latency }) => (latency.count === 0 ? undefined : latency[percentile])),
    })),
    bands: bandsOf(result),
  }));
}

/** The default write operations, for results of older versions that do not list them. */
const commands = ['signUp', 'post', 'like', 'repost', 'follow'];

/** Merges the latencies of all queries and of all mutations. */
export function splitReadsAndWrites(
  { writing = commands }: Partial<Pick<LoadResult, 'writing'>>,
  { operations }: Figures,
): Record<'reading' | 'writing', Latency> {
  const of = (isWriting: boolean) =>
    mergeLatencies(Object.entries(operations).flatMap(([name, latency]) => (writing.includes(name) === isWriting ? [latency] : [])));
  return { reading: of(false), writing: of(true) };
}

export function deliveryChart(result: LabResult): Chart {
  const lines = linesOf(mapSeconds(result, ({ pushes }) => pushes));
  return { title: 'Delivery latency', unit: 'ms, from the post to the subscriber', lines, bands: bandsOf(result) };
}

export function cpuChart(result: LabResult): Chart {
  // The meter keeps running while the clients exit, which the other charts do not show.
  const cpu = result.cpu.slice(0, result.load.perSecond.length);
  const busiest = Object.entries(meanCpu(cpu))
    .toSorted(([, one], [, other]) => other - one)
    .slice(0, partsMax);
  const lines = busiest.map(([part]) => ({ name: part, values: cpu.map((second) => second[part] ?? 0) }));
  return { title: 'CPU', unit: 'cores', lines, bands: bandsOf(result) };
}

/** The merged latency of all operations, for each second. */
export function operationsOf(result: LabResult): Latency[] {
  return mapSeconds(result, ({ operations }) => mergeLatencies(Object.values(operations)));
}

function mapSeconds<T>({ load: { perSecond } }: LabResult, of: (figures: Figures) => T): T[] {
  return perSecond.map(({ figures }) => of(figures));
}

function linesOf(latencies: readonly Latency[]): Line[] {
  return (['p50', 'p99'] as const).map((name) => ({ name, values: latencies.map((one) => (one.count === 0 ? undefined : one[name])) }));
}

function bandsOf({ faults }: LabResult): Chart['bands'] {
  return faults.map(({ kind, at, from, to }) => ({ name: `${kind}: ${at}`, from, to }));
}
