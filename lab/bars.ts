import { chartStyle, colours, escaped } from './chart.ts';

export interface Bars {
  readonly title: string;
  readonly unit: string;
  /** What the bars of a group stand for. */
  readonly names: readonly string[];
  readonly groups: readonly { readonly name: string; readonly values: readonly number[] }[];
}

const [width, left, right, top] = [860, 190, 70, 34];
const [barHeight, gap] = [13, 9];

/** Bars to compare runs or people, as one SVG that needs nothing else. */
export function drawBars({ title, unit, names, groups }: Bars): string {
  const most = Math.max(1, ...groups.flatMap(({ values }) => values));
  const each = names.length * barHeight + gap;
  const legend = names.map((name, index) => `<tspan dx="10" fill="${colours[index]}">${escaped(name)}</tspan>`).join('');
  const drawn = groups.map(({ name, values }, group) => {
    const y = top + group * each;
    const bars = values.map((value, index) => {
      const long = ((width - left - right) * value) / most;
      const at = y + index * barHeight;
      return `<rect x="${left}" y="${at}" width="${Math.max(1, long).toFixed(1)}" height="${barHeight - 2}" rx="2" fill="${colours[index]}"/><text x="${(left + long + 6).toFixed(1)}" y="${at + barHeight - 4}">${Math.round(value).toLocaleString('en-US')}</text>`;
    });
    return `<text x="${left - 10}" y="${y + (each - gap) / 2 + 3}" text-anchor="end">${escaped(name)}</text>${bars.join('')}`;
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${top + groups.length * each}" role="img" aria-label="${escaped(title)}"><style>${chartStyle}</style>
<text x="10" y="18" class="title">${escaped(title)}<tspan dx="8" font-weight="400">${escaped(unit)}</tspan>${legend}</text>
${drawn.join('\n')}
</svg>`;
}
