import { chartStyle, colors, escaped } from './chart.ts';
import { formatSpread, spreadOf, type Spread } from './spread.ts';

export interface Bars {
  readonly title: string;
  readonly unit: string;
  /** The legend: one name for each bar in a group. */
  readonly names: readonly string[];
  /** A spread is drawn as its median with a line for the range. An undefined value has no bar. */
  readonly groups: readonly { readonly name: string; readonly values: readonly (number | Spread | undefined)[] }[];
}

const [width, left, top] = [860, 190, 34];
/** The space for the label of the longest bar. */
const [valueWidth, rangeWidth] = [70, 150];
const [barHeight, gap] = [13, 9];

/** Draws a grouped bar chart as a self-contained SVG. */
export function drawBars({ title, unit, names, groups }: Bars): string {
  const rows = groups.map(({ name, values }) => ({
    name,
    spreads: values.flatMap((value, index) =>
      value === undefined ? [] : [{ ...(typeof value === 'number' ? spreadOf([value]) : value), color: colors[index]! }],
    ),
  }));
  const all = rows.flatMap(({ spreads }) => spreads);
  const right = all.some(({ min, max }) => min < max) ? rangeWidth : valueWidth;
  const scale = (width - left - right) / Math.max(1, ...all.map(({ max }) => max));
  const groupHeight = Math.max(1, ...rows.map(({ spreads }) => spreads.length)) * barHeight + gap;
  const legend = names.map((name, index) => `<tspan dx="10" fill="${colors[index]}">${escaped(name)}</tspan>`).join('');
  const drawn = rows.map(({ name, spreads }, group) => {
    const y = top + group * groupHeight;
    const bars = spreads.map((bar, index) => drawBar(bar, y + index * barHeight, scale));
    return `<text x="${left - 10}" y="${y + (groupHeight - gap) / 2 + 3}" text-anchor="end">${escaped(name)}</text>${bars.join('')}`;
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${top + groups.length * groupHeight}" role="img" aria-label="${escaped(title)}"><style>${chartStyle}</style>
<text x="10" y="18" class="title">${escaped(title)}<tspan dx="8" font-weight="400">${escaped(unit)}</tspan>${legend}</text>
${drawn.join('\n')}
</svg>`;
}

function drawBar(bar: Spread & { readonly color: string }, y: number, scale: number): string {
  const { median, min, max, color } = bar;
  const x = (value: number, offset = 0) => (left + value * scale + offset).toFixed(1);
  return [
    `<rect x="${left}" y="${y}" width="${Math.max(1, median * scale).toFixed(1)}" height="${barHeight - 2}" rx="2" fill="${color}"${min < max ? ' fill-opacity=".45"' : ''}/>`,
    min < max ? `<path class="line" stroke="${color}" d="M${x(min)} ${y + 2}v7m0 -3.5H${x(max)}m0 -3.5v7"/>` : '',
    `<text x="${x(max, 6)}" y="${y + barHeight - 4}">${formatSpread(bar, (value) => Math.round(value).toLocaleString('en-US'))}</text>`,
  ].join('');
}
