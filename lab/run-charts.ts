import type { Latency } from '../src/operations/load/distribution.ts';
import type { Figures } from '../src/operations/load/measurements.ts';
import type { LoadResult } from '../src/operations/load/run-load.ts';
import type { Chart, Line } from './chart.ts';
import { meanCpu } from './cpu-meter.ts';
import { mergeLatencies } from './merge-results.ts';
import type { LabResult } from './run.ts';

// How a run went, second by second.

/** Parts beyond these take little, and would make the chart hard to read. */
const partsMax = 4;

export function chartsOfRun(result: LabResult): Chart[] {
  const hasPushes = result.load.whole.pushes.count > 0;
  return [answersChart(result), ...latencyCharts(result), ...(hasPushes ? [pushChart(result)] : []), cpuChart(result)];
}

export function answersChart(result: LabResult): Chart {
  const answers = operationsOf(result).map(({ count }) => count);
  const errors = each(result, (figures) => Object.values(figures.errors).reduce((sum, count) => sum + count, 0));
  const lines = [
    { name: 'answers', values: answers },
    { name: 'errors', values: errors },
  ];
  return { title: 'Answers', unit: 'a second', lines, bands: bandsOf(result) };
}

/** Who reads and who writes need other servers, and so wait at other times. */
export function latencyCharts(result: LabResult): Chart[] {
  const seconds = each(result, (figures) => readingAndWriting(result.load, figures));
  return (
    [
      ['Latency, half within', 'p50'],
      ['Latency, 99 % within', 'p99'],
    ] as const
  ).map(([title, share]) => ({
    title,
    unit: 'ms, from when a turn was due',
    lines: (['reading', 'writing'] as const).map((name) => ({
      name,
      values: seconds.map(({ [name]: latency }) => (latency.count === 0 ? undefined : latency[share])),
    })),
    bands: bandsOf(result),
  }));
}

/** Results of older versions do not name them. */
const commands = ['signUp', 'post', 'like', 'repost', 'follow'];

/** All answers to questions, and all to commands. */
export function readingAndWriting(
  { writing = commands }: Partial<Pick<LoadResult, 'writing'>>,
  { operations }: Figures,
): Record<'reading' | 'writing', Latency> {
  const of = (isWriting: boolean) =>
    mergeLatencies(Object.entries(operations).flatMap(([name, latency]) => (writing.includes(name) === isWriting ? [latency] : [])));
  return { reading: of(false), writing: of(true) };
}

export function pushChart(result: LabResult): Chart {
  const lines = linesOf(each(result, ({ pushes }) => pushes));
  return { title: 'Push delay', unit: 'ms, from the post to the subscriber', lines, bands: bandsOf(result) };
}

export function cpuChart(result: LabResult): Chart {
  const busiest = Object.entries(meanCpu(result.cpu))
    .toSorted(([, one], [, other]) => other - one)
    .slice(0, partsMax);
  const lines = busiest.map(([part]) => ({ name: part, values: result.cpu.map((second) => second[part] ?? 0) }));
  return { title: 'CPU', unit: 'cores', lines, bands: bandsOf(result) };
}

/** All answers of each second. */
export function operationsOf(result: LabResult): Latency[] {
  return each(result, ({ operations }) => mergeLatencies(Object.values(operations)));
}

function each<T>({ load: { perSecond } }: LabResult, of: (figures: Figures) => T): T[] {
  return perSecond.map(({ figures }) => of(figures));
}

function linesOf(latencies: readonly Latency[]): Line[] {
  return (['p50', 'p99'] as const).map((name) => ({ name, values: latencies.map((one) => (one.count === 0 ? undefined : one[name])) }));
}

function bandsOf({ faults }: LabResult): Chart['bands'] {
  return faults.map(({ kind, at, from, to }) => ({ name: `${kind}: ${at}`, from, to }));
}
