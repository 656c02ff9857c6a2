import { verdictOf, type Machine, type Rate, type Result, type Spread } from './harness.ts';

/** See https://no-color.org. */
const useColor = process.stdout.isTTY === true && (process.env['NO_COLOR'] ?? '') === '';
const paint = (code: number, text: string) => (useColor ? `\u001b[${code}m${text}\u001b[0m` : text);
const green = (text: string) => paint(32, text);
const red = (text: string) => paint(31, text);
const yellow = (text: string) => paint(33, text);
const dim = (text: string) => paint(2, text);

/** Formats with at least three significant digits and thousands separators: 12,345 / 1.23 / 0.0123. */
export function figure(value: number): string {
  if (value === 0) return '0';
  if (Math.abs(value) >= 100) return Math.round(value).toLocaleString('en-US');
  return Number(value.toPrecision(3)).toString();
}

const measure = (spread: Spread, unit: string) => `${figure(spread.median)}${unit === 'x' ? '' : ` ${unit}`}`;
const rangeOf = (spread: Spread) => (spread.rounds.length < 2 ? '' : `${figure(spread.min)}–${figure(spread.max)}`);

function describeRate({ median, unit, cpuMicros, statements }: Rate): string {
  const cpu = cpuMicros === undefined || cpuMicros === median ? '' : ` (${figure(cpuMicros)} µs CPU)`;
  const sent = statements === undefined ? '' : `, ${figure(statements.requests)} statement${statements.requests === 1 ? '' : 's'}`;
  const projected = statements?.projections ? ` and ${figure(statements.projections)} in projections` : '';
  return `${figure(median)} ${unit}${cpu}${sent}${projected}`;
}

export const headings = ['scenario', 'measured', 'baseline', 'ratio or size', 'min–max', 'target', ''];

export function cells(result: Result): string[] {
  const { target, subject, floor: baseline } = result;
  return [
    result.title,
    subject === undefined ? '' : describeRate(subject),
    baseline === undefined ? '' : describeRate(baseline),
    measure(result.measured, result.unit),
    rangeOf(result.measured),
    target === undefined ? '' : `${target.kind === 'at least' ? '≥' : '≤'} ${figure(target.value)}`,
    verdictOf(result) ?? '',
  ];
}

export const describeRun = (machine: Machine, data: string): string =>
  dim(`${data}; ${machine.cores} cores (${machine.cpu}), Node ${machine.node}, ${machine.date}`);

/** Formats one result for the terminal. */
export function describeResult(result: Result): string {
  const [title, subject, baseline, value, range, target] = cells(result);
  const verdict = verdictOf(result);
  const outcome = verdict && { reached: green, missed: red, undecided: yellow }[verdict](verdict);
  const lines = [`${title}: ${value}${range && ` (${range})`}${target && `, target ${target} ${outcome}`}`];
  if (subject) lines.push(`measured ${subject}${baseline && `, baseline ${baseline}`}`);
  if (result.latencyMs !== undefined) {
    const { p50, p90, p99, p999, max } = result.latencyMs;
    lines.push(dim(`latency ms: p50 ${figure(p50)}  p90 ${figure(p90)}  p99 ${figure(p99)}  p99.9 ${figure(p999)}  max ${figure(max)}`));
  }
  return [...lines, ...result.notes.map(dim), ...(result.warnings ?? []).map((text) => red(`warning: ${text}`))].join('\n    ');
}

/** Updates one line in place on a terminal, and otherwise prints a line per step. */
export function createProgress(): { show(text: string): void; clear(): void } {
  const stream = process.stderr;
  let shown = '';
  return {
    show(text) {
      if (text === shown) return;
      shown = text;
      if (stream.isTTY) stream.write(`\r\u001b[2K${text.slice(0, (stream.columns || 80) - 1)}`);
      else stream.write(`${text}\n`);
    },
    clear() {
      if (stream.isTTY && shown !== '') stream.write('\r\u001b[2K');
      shown = '';
    },
  };
}
