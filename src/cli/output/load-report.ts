import type { Terminal } from '../terminal/terminal.ts';
import type { Latency } from '../../operations/load/distribution.ts';
import type { Figures } from '../../operations/load/measurements.ts';
import type { LoadResult, Second } from '../../operations/load/run-load.ts';

/** Above this delay, the latencies reflect the load generator as much as the server. */
const clientLateMsMax = 20;

export function progressLine({ at, figures }: Second): string {
  const { operations, pushes, errors } = figures;
  const all = Object.values(operations);
  const count = all.reduce((total, each) => total + each.count, 0);
  const worst = Math.max(0, ...all.map(({ p99 }) => p99));
  const median = Math.max(0, ...all.map(({ p50 }) => p50));
  const pushed = pushes.count === 0 ? '' : `, ${pushes.count} subscription events (p99 ${ms(pushes.p99)})`;
  return `${String(at).padStart(4)} s  ${count} responses, p50 ${ms(median)}, p99 ${ms(worst)}${pushed}, ${sum(errors)} errors`;
}

export function summaryLines(result: LoadResult, terminal: Terminal): string[] {
  const { whole, seconds } = result;
  const rows = Object.entries(whole.operations).map(([name, latency]) => row(name, latency, seconds));
  const pushes = whole.pushes.count === 0 ? [] : [row('live events', whole.pushes, seconds)];
  const headings = ['', 'count', 'per second', 'p50', 'p90', 'p99', 'max'];
  return [
    terminal.bold(line(headings)),
    ...[...rows, ...pushes].map(line),
    '',
    `Server errors: ${listOf(whole.errors)}. Rejected commands: ${listOf(whole.refusals)}.`,
    ...(sum(result.beginning.errors) > 0 ? [`Errors during sign-up: ${listOf(result.beginning.errors)}.`] : []),
    ...(result.leftOut > 0 ? [`${result.leftOut} actions were skipped because too many requests were in flight.`] : []),
    ...(result.pushesMissing > 0 ? [`${result.pushesMissing} subscribers did not get their last post in time.`] : []),
    ...(result.clientLateP99 > clientLateMsMax
      ? [
          `The load generator fell behind by up to ${ms(result.clientLateP99)} (p99), which is included in the latencies above. Use more machines or a lower --rate.`,
        ]
      : []),
  ];
}

function row(name: string, { count, p50, p90, p99, max }: Latency, seconds: number): string[] {
  const perSecond = seconds === 0 ? 0 : count / seconds;
  return [name, String(count), perSecond.toFixed(perSecond < 10 ? 1 : 0), ...[p50, p90, p99, max].map(ms)];
}

function line([first = '', ...others]: readonly string[]): string {
  return first.padEnd(12) + others.map((each) => each.padStart(12)).join('');
}

function ms(value: number): string {
  return value < 10 ? `${value.toFixed(1)} ms` : value < 10_000 ? `${Math.round(value)} ms` : `${(value / 1_000).toFixed(1)} s`;
}

function sum(counts: Figures['errors']): number {
  return Object.values(counts).reduce((total, count) => total + count, 0);
}

function listOf(counts: Figures['errors']): string {
  const entries = Object.entries(counts).toSorted(([, one], [, other]) => other - one);
  return entries.length === 0 ? 'none' : entries.map(([code, count]) => `${count} ${code}`).join(', ');
}
