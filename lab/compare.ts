import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Latency } from '../src/operations/load/distribution.ts';
import type { Figures } from '../src/operations/load/measurements.ts';
import { mergeLatencies } from './merge-results.ts';
import { LabUsageError } from './options.ts';
import type { LabResult } from './run.ts';
import { isClean, verdictOf } from './verdict.ts';

/** With fewer seconds chance decides. */
const secondsMin = 10;
/** How many standard errors a difference must have. */
const errorsMin = 3;
/** Latencies are counted in buckets of 2 %. */
const bucketShare = 0.02;

/** Two runs side by side, by the medians over their seconds: a few seconds in which something stood still say little about the others. */
export async function compareRuns(folders: readonly [string, string]): Promise<string[]> {
  const runs = await Promise.all(folders.map(readRun));
  const [one, other] = runs as [LabResult, LabResult];
  const table = [['median over the seconds', ...folders, 'ratio', 'difference'], ...rowsOf(one, other)];
  const widths = table[0]!.map((_, column) => Math.max(...table.map((row) => row[column]!.length)));
  return [
    `differs in: ${differencesOf(one, other).join(', ') || 'nothing that was asked for'}`,
    ...runs.flatMap((run, index) => (isClean(run) ? [] : [`WARNING, ${folders[index]}: ${verdictOf(run)}`])),
    '',
    ...table.map((row) =>
      row.map((cell, column) => (column === 0 ? cell.padEnd(widths[column]!) : cell.padStart(widths[column]!))).join('  '),
    ),
  ];
}

/** Takes the folder of a run, also one of a list, which has the run in a folder of its own. @throws {LabUsageError} */
async function readRun(folder: string): Promise<LabResult> {
  const inside: readonly string[] = await readdir(folder).catch(() => []);
  const found = await Promise.all([folder, ...inside.map((name) => join(folder, name))].map(readResult));
  const runs = found.filter((run) => run !== undefined);
  if (runs.length === 1) return runs[0]!;
  throw new LabUsageError(
    inside.includes('README.md') && inside.includes('1')
      ? `${folder} is a list of runs: take one of them, such as ${join(folder, '1')}`
      : `${folder} holds no run: take a folder in lab-results that has a result.json`,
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
  const middle = (latency: Latency | undefined) => (latency === undefined || latency.count === 0 ? undefined : latency.p50);
  const names = Object.keys(one.load.whole.operations).filter((name) => Object.hasOwn(other.load.whole.operations, name));
  const measures: [string, (figures: Figures) => number | undefined][] = [
    ['answers a second', (figures) => all(figures).count],
    ...names.map((name): [string, (figures: Figures) => number | undefined] => [
      `${name} p50, ms`,
      ({ operations }) => middle(operations[name]),
    ]),
    ['all answers p99, ms', (figures) => (all(figures).count === 0 ? undefined : all(figures).p99)],
    ['pushes p50, ms', ({ pushes }) => middle(pushes)],
  ];
  const rows = measures.flatMap(([name, of]) => {
    const [first, second] = [one, other].map((run) => summaryOf(fullSeconds(run).flatMap((figures) => of(figures) ?? [])));
    if (first === undefined || second === undefined) return [];
    return [[name, ...inNumbers(first.median, second.median), judge(first, second)]];
  });
  const errors = [one, other].map(({ load }) => Object.values(load.whole.errors).reduce((sum, count) => sum + count, 0));
  return [...rows, ['errors, in all', ...inNumbers(errors[0]!, errors[1]!), '']];
}

/** From when the rate was reached until the last turn. */
function fullSeconds({ about, load }: LabResult): Figures[] {
  return load.perSecond.slice(Math.ceil(about.ramp ?? about.seconds / 5), about.seconds).map(({ figures }) => figures);
}

function inNumbers(one: number, other: number): string[] {
  return [one.toFixed(1), other.toFixed(1), one === 0 ? '' : (other / one).toFixed(2)];
}

interface Summary {
  readonly count: number;
  readonly median: number;
  /** Its standard error. */
  readonly error: number;
}

function judge(one: Summary, other: Summary): string {
  if (Math.min(one.count, other.count) < secondsMin) return 'too few seconds to tell';
  return Math.abs(one.median - other.median) > errorsMin * Math.hypot(one.error, other.error)
    ? 'larger than the noise'
    : 'within the noise';
}

/** The error comes from the median distance to the median, since single seconds may be far off. Seconds that resemble the one before count for less. */
function summaryOf(values: readonly number[]): Summary | undefined {
  const count = values.length;
  if (count === 0) return undefined;
  const median = medianOf(values);
  const sides = values.map((value) => Math.sign(value - median));
  const alike = sides.slice(1).reduce((sum, side, index) => sum + side * sides[index]!, 0) / Math.max(1, count - 1);
  const resemblance = Math.min(0.9, Math.max(0, alike));
  // As for the normal distribution: its standard deviation, and the error of its median.
  const spread = 1.4826 * medianOf(values.map((value) => Math.abs(value - median)));
  const error = 1.2533 * spread * Math.sqrt((1 + resemblance) / (1 - resemblance) / count);
  return { count, median, error: Math.max(error, (bucketShare * median) / 2) };
}

function medianOf(values: readonly number[]): number {
  const sorted = values.toSorted((one, other) => one - other);
  return (sorted[Math.floor((sorted.length - 1) / 2)]! + sorted[Math.ceil((sorted.length - 1) / 2)]!) / 2;
}
