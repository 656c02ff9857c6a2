import { targetRatio, type Machine, type Result } from './harness.ts';
import { figure } from './table.ts';

// Draws one bar per result, relative to its target. Bars are capped at three times the target, because what matters is whether they reach
// it.

const width = 1_120;
const left = 460;
const right = 240;
const rowHeight = 34;
const top = 74;
const ratioMax = 3;
const colors = { reached: '#2e7d4f', short: '#c0452c', line: '#1f2933', grid: '#d9dee3', text: '#1f2933', faint: '#66727f' };

/** The chart as SVG: plain shapes and text, no script, light background. */
export function chart(results: readonly Result[], machine: Machine, data: string): string {
  const bars = results.flatMap((result) => {
    const ratio = targetRatio(result);
    return ratio === undefined ? [] : [{ result, part: ratio }];
  });
  const height = top + bars.length * rowHeight + 56;
  const scale = (ratio: number) => left + (Math.min(ratio, ratioMax) / ratioMax) * (width - left - right);
  const bottom = top + bars.length * rowHeight;
  const parts = [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="DejaVu Sans, Liberation Sans, Helvetica, Arial, sans-serif" font-size="13">`,
    `<rect width="${width}" height="${height}" fill="#ffffff"/>`,
    text(24, 32, 'Starling: measured against its targets', { size: 18, weight: 'bold' }),
    text(24, 52, `${data}; ${machine.cores} cores, Node ${machine.node}, ${machine.date.slice(0, 10)}`, { fill: colors.faint, size: 12 }),
  ];
  for (const ratio of [0, 1, 2, 3]) {
    const x = scale(ratio);
    parts.push(line(x, top - 6, bottom, ratio === 1 ? colors.line : colors.grid, ratio === 1 ? 2 : 1));
    parts.push(
      text(x, bottom + 18, ratio === 1 ? 'target' : ratio === ratioMax ? `${ratio}× and more` : `${ratio}×`, {
        anchor: 'middle',
        fill: colors.faint,
        size: 12,
      }),
    );
  }
  bars.forEach(({ result, part: ratio }, index) => {
    const y = top + index * rowHeight;
    const fill = ratio >= 1 ? colors.reached : colors.short;
    parts.push(text(left - 12, y + 21, result.title, { anchor: 'end' }));
    parts.push(`<rect x="${left}" y="${y + 7}" width="${round(Math.max(1, scale(ratio) - left))}" height="20" rx="2" fill="${fill}"/>`);
    parts.push(text(width - right + 14, y + 21, label(result), { size: 12 }));
  });
  // Draw the target line again on top of the bars.
  parts.push(line(scale(1), top - 6, bottom, colors.line, 2), '</svg>');
  return parts.join('\n');
}

function label(result: Result): string {
  const unit = result.unit === 'x' ? '×' : ` ${result.unit}`;
  const target = result.target!;
  return `${figure(result.measured.median)}${unit} (${target.kind} ${figure(target.value)})`;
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
