import { chartStyle, colors, escaped } from './chart.ts';
import { meanOf } from './merge-results.ts';
import { splitReadsAndWrites } from './run-charts.ts';
import type { LabResult } from './run.ts';
import type { Stage } from './stages.ts';

interface Bar {
  readonly name: string;
  readonly from: number;
  readonly ms: number;
}

const [width, left, right, top, rowHeight] = [860, 230, 70, 34, 20];

/** Lays out a latency waterfall. Nested stages of a write are stacked, and asynchronous stages start at the append. */
export function stageBars({ load, stages }: Pick<LabResult, 'load' | 'stages'>): Bar[] {
  const { reading, writing } = splitReadsAndWrites(load, load.whole);
  const inside: [string, Stage | undefined][] = [
    ['write, as seen by the client', undefined],
    ['... round trip to the actor node', 'transport'],
    ['... ... in the actor node', 'actor'],
    ['... ... ... appending to the log', 'log'],
  ];
  const bars: Bar[] = [];
  for (const [name, stage] of inside) {
    const ms = stage === undefined ? meanOf(writing) : stages[stage];
    if (!ms) continue;
    const outer = bars.at(-1);
    // The offset within the outer stage is unknown, so the bar is centered.
    bars.push({ name, ms, from: outer === undefined ? 0 : outer.from + Math.max(0, outer.ms - ms) / 2 });
  }
  const event = bars.at(-1)?.from ?? 0;
  const later: [string, Stage][] = [
    ['until it is in the read model', 'projection'],
    ['until it is sent to subscribers', 'push'],
  ];
  for (const [name, stage] of later) if (stages[stage]) bars.push({ name, from: event, ms: stages[stage] });
  return reading.count === 0 ? bars : [...bars, { name: 'read, as seen by the client', from: 0, ms: meanOf(reading) }];
}

export function drawStages(result: LabResult): string {
  const bars = stageBars(result);
  if (bars.length === 0) return '';
  const maxMs = Math.max(...bars.map(({ from, ms }) => from + ms));
  const x = (ms: number) => left + ((width - left - right) * ms) / maxMs;
  const rows = bars.map(({ name, from, ms }, index) => {
    const y = top + index * rowHeight;
    return `<text x="10" y="${y + 12}">${escaped(name)}</text><rect x="${x(from).toFixed(1)}" y="${y}" width="${Math.max(1, x(ms) - left).toFixed(1)}" height="${rowHeight - 5}" rx="2" fill="${colors[0]}"/><text x="${(x(from + ms) + 6).toFixed(1)}" y="${y + 12}">${ms.toFixed(1)}</text>`;
  });
  return `<figure><svg viewBox="0 0 ${width} ${top + bars.length * rowHeight}" role="img" aria-label="Where the time goes"><style>${chartStyle}</style>
<text x="10" y="18" class="title">Where the time goes<tspan dx="8" font-weight="400">mean ms; each bar includes the indented bars below it</tspan></text>
${rows.join('\n')}</svg></figure>`;
}
