import { chartStyle, colours, escaped } from './chart.ts';
import { meanOf } from './merge-results.ts';
import { readingAndWriting } from './run-charts.ts';
import type { LabResult } from './run.ts';
import type { Stage } from './stages.ts';

interface Bar {
  readonly name: string;
  readonly from: number;
  readonly ms: number;
}

const [width, left, right, top, rowHeight] = [860, 230, 70, 34, 20];

/** Where the time goes: stages of a write that contain each other stand below each other, and what comes after the event begins with it. */
export function stageBars({ load, stages }: Pick<LabResult, 'load' | 'stages'>): Bar[] {
  const { reading, writing } = readingAndWriting(load, load.whole);
  const inside: [string, Stage | undefined][] = [
    ['a write, for its client', undefined],
    ['... to the actor node and back', 'transport'],
    ['... ... in the actor node', 'actor'],
    ['... ... ... until the log has it', 'log'],
  ];
  const bars: Bar[] = [];
  for (const [name, stage] of inside) {
    const ms = stage === undefined ? meanOf(writing) : stages[stage];
    if (!ms) continue;
    const outer = bars.at(-1);
    // Nobody knows how much comes before and how much behind.
    bars.push({ name, ms, from: outer === undefined ? 0 : outer.from + Math.max(0, outer.ms - ms) / 2 });
  }
  const event = bars.at(-1)?.from ?? 0;
  const later: [string, Stage][] = [
    ['until it can be read', 'projection'],
    ['until subscribers are told', 'push'],
  ];
  for (const [name, stage] of later) if (stages[stage]) bars.push({ name, from: event, ms: stages[stage] });
  return reading.count === 0 ? bars : [...bars, { name: 'a read, for its client', from: 0, ms: meanOf(reading) }];
}

export function stagePicture(result: LabResult): string {
  const bars = stageBars(result);
  if (bars.length === 0) return '';
  const most = Math.max(...bars.map(({ from, ms }) => from + ms));
  const x = (ms: number) => left + ((width - left - right) * ms) / most;
  const rows = bars.map(({ name, from, ms }, index) => {
    const y = top + index * rowHeight;
    return `<text x="10" y="${y + 12}">${escaped(name)}</text><rect x="${x(from).toFixed(1)}" y="${y}" width="${Math.max(1, x(ms) - left).toFixed(1)}" height="${rowHeight - 5}" rx="2" fill="${colours[0]}"/><text x="${(x(from + ms) + 6).toFixed(1)}" y="${y + 12}">${ms.toFixed(1)}</text>`;
  });
  return `<figure><svg viewBox="0 0 ${width} ${top + bars.length * rowHeight}" role="img" aria-label="Where the time goes"><style>${chartStyle}</style>
<text x="10" y="18" class="title">Where the time goes<tspan dx="8" font-weight="400">mean ms; a bar contains those with more dots below it</tspan></text>
${rows.join('\n')}</svg></figure>`;
}
