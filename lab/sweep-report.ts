import Papa from 'papaparse';
import { drawBars } from './bars.ts';
import { mergeLatencies } from './merge-results.ts';
import { countErrors } from './pages/figures.ts';
import { groupRepeats, type RepeatedRuns, type VariantResult } from './repeats.ts';
import type { LabResult } from './run.ts';
import { formatSpread, spreadOf, type Spread } from './spread.ts';
import { judge, takenByOthers } from './verdict.ts';

/** Returns the contents of a sweep's table, CSV file and chart, by file name. */
export function sweepReportOf(results: readonly VariantResult[]): Readonly<Record<string, string>> {
  const all = groupRepeats(results);
  const groups = all.map(({ name, runs }) => ({ name, values: [measure(throughput, runs)] }));
  return {
    'README.md': tableOf(all),
    'results.csv': csvOf(all),
    'throughput.svg': drawBars({ title: 'Throughput', unit: 'per second', names: ['responses'], groups }),
  };
}

interface Column {
  readonly name: string;
  /** Whether a busy machine makes the figure unreliable. */
  readonly isLatency?: boolean;
  of(load: LabResult['load']): number | undefined;
}

const responsesOf = ({ whole }: LabResult['load']) => mergeLatencies(Object.values(whole.operations));
const deliveriesOf = ({ whole }: LabResult['load']) => (whole.pushes.count === 0 ? undefined : whole.pushes);

const throughput: Column = { name: 'responses per second', of: (load) => Math.round(responsesOf(load).count / load.seconds) };
const columns: readonly Column[] = [
  throughput,
  { name: 'p50, ms', isLatency: true, of: (load) => responsesOf(load).p50 },
  { name: 'p99, ms', isLatency: true, of: (load) => responsesOf(load).p99 },
  { name: 'delivery p50, ms', isLatency: true, of: (load) => deliveriesOf(load)?.p50 },
  { name: 'delivery p99, ms', isLatency: true, of: (load) => deliveriesOf(load)?.p99 },
  { name: 'errors', of: (load) => countErrors(load.whole) },
  { name: 'client lag p99, ms', of: (load) => load.clientLateP99 },
];

const head = ['', ...columns.map(({ name }) => name), 'invariants'];
const unreliable = 'unreliable';
const formatNumber = (value: number) => String(Number(value.toFixed(3)));

function measure(column: Column, runs: readonly LabResult[]): Spread | undefined {
  const values = runs.flatMap(({ load }) => column.of(load) ?? []);
  return values.length === 0 ? undefined : spreadOf(values);
}

/** The invariants held only if they did so in every run. */
function invariantsOf(runs: readonly LabResult[]): string {
  const others = new Set(runs.map(judge).filter((verdict) => verdict !== 'held'));
  return [...others].join(', ').toUpperCase() || 'held';
}

function rowOf({ name, runs }: RepeatedRuns): string[] {
  const isUnreliable = runs.some((run) => takenByOthers(run) !== undefined);
  const cells = columns.map((column) => {
    const spread = measure(column, runs);
    if (spread === undefined) return '';
    return formatSpread(spread, formatNumber) + (isUnreliable && column.isLatency ? ` (${unreliable})` : '');
  });
  return [name, ...cells, invariantsOf(runs)];
}

function csvOf(all: readonly RepeatedRuns[]): string {
  const statistics = ['median', 'min', 'max'] as const;
  const names = columns.flatMap(({ name }) => statistics.map((statistic) => `${name}: ${statistic}`));
  const rows = all.map(({ name, runs }) => {
    const spreads = columns.map((column) => measure(column, runs));
    const cells = spreads.flatMap((spread) => statistics.map((statistic) => spread && formatNumber(spread[statistic])));
    return [name, runs.length, ...cells, invariantsOf(runs)];
  });
  return `${Papa.unparse([['variant', 'runs', ...names, 'invariants'], ...rows], { newline: '\n' })}\n`;
}

function tableOf(all: readonly RepeatedRuns[]): string {
  const { about } = all.at(-1)!.runs.at(-1)!;
  const rows = all.map(rowOf);
  const line = (row: readonly string[]) => `| ${row.join(' | ')} |`;
  const numbers = {
    clients: `${about.clients} users`,
    hosts: `${about.hosts} client hosts`,
    rate: `${about.rate} actions per second offered`,
    duration: `${about.seconds} s`,
    seed: `seed ${about.seed}`,
  };
  const isSame = (option: string) => !rows.some(([name = '']) => name.includes(`${option} `));
  const run = Object.entries(numbers)
    .flatMap(([option, text]) => (isSame(option) ? [text] : []))
    .join(', ');
  return [
    `# ${new Set(rows.map(([name]) => name!.split(',')[0])).has(about.scenario) ? 'Runs side by side' : `${about.scenario}: ${about.says}`}`,
    '',
    `${run}. ${about.at.slice(0, 10)}, ${about.machine}, commit ${about.commit}.`,
    '',
    line(head),
    line(head.map(() => '---')),
    ...rows.map(line),
    '',
    ...(all.some(({ runs }) => runs.length > 1) ? ['The figures are medians of repeated runs, with the range in parentheses.', ''] : []),
    ...(rows.flat().some((cell) => cell.includes(unreliable))
      ? [`"${unreliable}": other programs kept the machine busy during the run.`, '']
      : []),
    '![Throughput](throughput.svg)',
    '',
  ].join('\n');
}
