import { chartStyle, colors, escaped } from './chart.ts';

export interface Bars {
  readonly title: string;
  readonly unit: string;
  /** The legend: one name for each bar in a group. */
  readonly names: readonly string[];
  readonly groups: readonly { readonly name: string; readonly values: readonly number[] }[];
}

const [width, left, right, top] = [860, 190, 70, 34];
const [barHeight, gap] = [13, 9];

/** Draws a grouped bar chart as a self-contained SVG. */
export function drawBars({ title, unit, names, groups }: Bars): string {
  const maxValue = Math.max(1, ...groups.flatMap(({ values }) => values));
  const groupHeight = names.length * barHeight + gap;
  const legend = names.map((name, index) => `<tspan dx="10" fill="${colors[index]}">${escaped(name)}</tspan>`).join('');
  const drawn = groups.map(({ name, values }, group) => {
    const y = top + group * groupHeight;
    const bars = values.map((value, index) => {
      const barWidth = ((width - left - right) * value) / maxValue;
      const at = y + index * barHeight;
      return `<rect x="${left}" y="${at}" width="${Math.max(1, barWidth).toFixed(1)}" height="${barHeight - 2}" rx="2" fill="${colors[index]}"/><text x="${(left + barWidth + 6).toFixed(1)}" y="${at + barHeight - 4}">${Math.round(value).toLocaleString('en-US')}</text>`;
    });
    return `<text x="${left - 10}" y="${y + (groupHeight - gap) / 2 + 3}" text-anchor="end">${escaped(name)}</text>${bars.join('')}`;
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${top + groups.length * groupHeight}" role="img" aria-label="${escaped(title)}"><style>${chartStyle}</style>
<text x="10" y="18" class="title">${escaped(title)}<tspan dx="8" font-weight="400">${escaped(unit)}</tspan>${legend}</text>
${drawn.join('\n')}
</svg>`;
}
