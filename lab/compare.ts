import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Latency } from '../src/operations/load/distribution.ts';
import type { Figures } from '../src/operations/load/measurements.ts';
import { mergeLatencies } from './merge-results.ts';
import { LabUsageError } from './options.ts';
import type { LabResult } from './run.ts';
import { medianOf } from './spread.ts';
import { isClean, verdictOf } from './verdict.ts';

/** Fewer samples are too noisy to compare. */
const secondsMin = 10;
/** A difference is significant above this many standard errors. */
const standardErrorsMin = 3;
/** Latencies are counted in buckets of 2 %. */
const bucketShare = 0.02;

/** Compares two runs by the medians of their per-second values, so that a brief stall does not distort the result. */
export async function compareRuns(folders: readonly [string, string]): Promise<string[]> {
  const runs = await Promise.all(folders.map(readRun));
  const [one, other] = runs as [LabResult, LabResult];
  const table = [['median of all seconds', ...folders, 'ratio', 'difference'], ...rowsOf(one, other)];
  const widths = table[0]!.map((_, column) => Math.max(...table.map((row) => row[column]!.length)));
  return [
    `options that differ: ${differencesOf(one, other).join(', ') || 'none'}`,
    ...runs.flatMap((run, index) => (isClean(run) ? [] : [`WARNING, ${folders[index]}: ${verdictOf(run)}`])),
    '',
    ...table.map((row) =>
      row.map((cell, column) => (column === 0 ? cell.padEnd(widths[column]!) : cell.padStart(widths[column]!))).join('  '),
    ),
  ];
}

/**
 * Accepts the folder of a run, or a numbered folder of a sweep, which contains the run in a subfolder.
 * @throws {LabUsageError}
 */
async function readRun(folder: string): Promise<LabResult> {
  const inside: readonly string[] = await readdir(folder).catch(() => []);
  const found = await Promise.all([folder, ...inside.map((name) => join(folder, name))].map(readResult));
  const runs = found.filter((run) => run !== undefined);
  if (runs.length === 1) return runs[0]!;
  throw new LabUsageError(
    inside.includes('README.md') && inside.includes('1')
      ? `${folder} contains several runs: choose one, such as ${join(folder, '1')}`
      : `${folder} contains no run: choose a folder in lab-results that has a result.json`,
  );
}

async function readResult(folder: string): Promise<LabResult | undefined> {
  const text = await readFile(join(folder, 'result.json'), 'utf8').catch(() => undefined);
  return text === undefined ? undefined : (JSON.parse(text) as LabResult);
}

/** `delay (default, 50)` */
function differencesOf({ about: one }: LabResult, { about: other }: LabResult): string[] {
  const names = new Set([...Object.keys(one), ...Object.keys(other)] as (keyof typeof one)[]);
  for (const name of ['says', 'at', 'out'] as const) names.delete(name);
  return [...names].flatMap((name) =>
    one[name] === other[name] ? [] : [`${name} (${one[name] ?? 'default'}, ${other[name] ?? 'default'})`],
  );
}

function rowsOf(one: LabResult, other: LabResult): string[][] {
  const all = ({ operations }: Figures) => mergeLatencies(Object.values(operations));
  const p50Of = (latency: Latency | undefined) => (latency === undefined || latency.count === 0 ? undefined : latency.p50);
  const names = Object.keys(one.load.whole.operations).filter((name) => Object.hasOwn(other.load.whole.operations, name));
  const measures: [string, (figures: Figures) => number | undefined][] = [
    ['responses per second', (figures) => all(figures).count],
    ...names.map((name): [string, (figures: Figures) => number | undefined] => [
      `${name} p50, ms`,
      ({ operations }) => p50Of(operations[name]),
    ]),
    ['all responses p99, ms', (figures) => (all(figures).count === 0 ? undefined : all(figures).p99)],
    ['delivery p50, ms', ({ pushes }) => p50Of(pushes)],
  ];
  const rows = measures.flatMap(([name, of]) => {
    const [first, second] = [one, other].map((run) => summaryOf(fullSeconds(run).flatMap((figures) => of(figures) ?? [])));
    if (first === undefined || second === undefined) return [];
    return [[name, ...formatPair(first.median, second.median), significanceOf(first, second)]];
  });
  const errors = [one, other].map(({ load }) => Object.values(load.whole.errors).reduce((sum, count) => sum + count, 0));
  return [...rows, ['total errors', ...formatPair(errors[0]!, errors[1]!), '']];
}

/** The seconds at full rate, from the end of the ramp-up to the last action. */
function fullSeconds({ about, load }: LabResult): Figures[] {
  return load.perSecond.slice(Math.ceil(about.ramp ?? about.seconds / 5), about.seconds).map(({ figures }) => figures);
}

function formatPair(one: number, other: number): string[] {
  return [one.toFixed(1), other.toFixed(1), one === 0 ? '' : (other / one).toFixed(2)];
}

interface Summary {
  readonly count: number;
  readonly median: number;
  /** The standard error of the median. */
  readonly error: number;
}

function significanceOf(one: Summary, other: Summary): string {
  if (Math.min(one.count, other.count) < secondsMin) return 'too few seconds to tell';
  return Math.abs(one.median - other.median) > standardErrorsMin * Math.hypot(one.error, other.error)
    ? 'larger than the noise'
    : 'within the noise';
}

/**
 * Estimates the standard error from the median absolute deviation, which is robust to outliers, and corrects it for lag-1 autocorrelation.
 */
function summaryOf(values: readonly number[]): Summary | undefined {
  const count = values.length;
  if (count === 0) return undefined;
  const median = medianOf(values);
  const signs = values.map((value) => Math.sign(value - median));
  const signCorrelation = signs.slice(1).reduce((sum, side, index) => sum + side * signs[index]!, 0) / Math.max(1, count - 1);
  const autocorrelation = Math.min(0.9, Math.max(0, signCorrelation));
  // The factors assume a normal distribution: 1.4826 converts the deviation to a standard deviation, and 1.2533 gives the error of a
  // median.
  const spread = 1.4826 * medianOf(values.map((value) => Math.abs(value - median)));
  const error = 1.2533 * spread * Math.sqrt((1 + autocorrelation) / (1 - autocorrelation) / count);
  return { count, median, error: Math.max(error, (bucketShare * median) / 2) };
}
