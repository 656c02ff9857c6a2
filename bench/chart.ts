import { targetRatio, verdictOf, type Result, type Run, type Target } from './harness.ts';
import { figure } from './table.ts';

// Draws one bar per result, relative to its target, and a line for the range of its rounds. Both are capped at three times the target,
// because what matters is whether they reach it.

const width = 1_180;
const left = 460;
const right = 300;
const rowHeight = 34;
const top = 62;
const ratioMax = 3;
const colors = {
  reached: '#2e7d4f',
  missed: '#c0452c',
  undecided: '#d9a521',
  line: '#1f2933',
  grid: '#d9dee3',
  text: '#1f2933',
  faint: '#66727f',
};

const scale = (ratio: number) => left + (Math.min(ratio, ratioMax) / ratioMax) * (width - left - right);

/** The chart as SVG: plain shapes and text, no script, light background. */
export function chart(runs: readonly Run[]): string {
  const parts: string[] = [];
  let bottom = top;
  for (const run of runs) {
    const { machine, data } = run;
    const results = run.results.filter(({ target }) => target !== undefined);
    if (results.length === 0) continue;
    const about = `${machine.date.slice(0, 10)}, commit ${machine.commit}, ${data}, ${machine.cores} cores, Node ${machine.node}`;
    const from = bottom + rowHeight;
    bottom = from + results.length * rowHeight;
    parts.push(
      text(24, from - 10, about, { weight: 'bold', size: 12 }),
      ...[0, 2, 3].map((ratio) => line(scale(ratio), from, bottom, colors.grid, 1)),
      ...results.flatMap((result, index) => bar(result, result.target!, from + index * rowHeight)),
      line(scale(1), from, bottom, colors.line, 2),
    );
  }
  const height = bottom + 40;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="DejaVu Sans, Liberation Sans, Helvetica, Arial, sans-serif" font-size="13">`,
    `<rect width="${width}" height="${height}" fill="#ffffff"/>`,
    text(24, 32, 'Starling: measured against its targets', { size: 18, weight: 'bold' }),
    text(24, 52, 'A longer bar is better. It ends at the median, and its line spans all rounds.', { fill: colors.faint, size: 12 }),
    ...parts,
    ...['0×', 'target', '2×', '3× and more'].map((label, ratio) =>
      text(scale(ratio), bottom + 18, label, { anchor: 'middle', fill: colors.faint, size: 12 }),
    ),
    '</svg>',
  ].join('\n');
}

function bar(result: Result, target: Target, y: number): string[] {
  const { title, measured } = result;
  const xOf = (value: number) => round(scale(targetRatio(value, target)));
  const verdict = verdictOf(result)!;
  const unit = result.unit === 'x' ? '×' : ` ${result.unit}`;
  return [
    text(left - 12, y + 21, title, { anchor: 'end' }),
    `<rect x="${left}" y="${y + 7}" width="${round(Math.max(1, xOf(measured.median) - left))}" height="20" rx="2" fill="${colors[verdict]}"/>`,
    `<path d="M${xOf(measured.min)} ${y + 17}H${xOf(measured.max)}" stroke="${colors.line}" stroke-width="1.5"/>`,
    text(width - right + 14, y + 21, `${figure(measured.median)}${unit} (${target.kind} ${figure(target.value)}), ${verdict}`, {
      size: 12,
    }),
  ];
}

function text(
  x: number,
  y: number,
  content: string,
  style: { anchor?: string; fill?: string; size?: number; weight?: string } = {},
): string {
  const escaped = content.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
  return `<text x="${round(x)}" y="${y}" text-anchor="${style.anchor ?? 'start'}" fill="${style.fill ?? colors.text}" font-size="${style.size ?? 13}" font-weight="${style.weight ?? 'normal'}">${escaped}</text>`;
}

function line(x: number, from: number, to: number, stroke: string, strokeWidth: number): string {
  return `<line x1="${round(x)}" y1="${from}" x2="${round(x)}" y2="${to}" stroke="${stroke}" stroke-width="${strokeWidth}"/>`;
}

const round = (value: number) => Math.round(value * 10) / 10;
