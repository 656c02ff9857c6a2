/** A time series with one value per second. `undefined` means no data for that second. */
export interface Line {
  readonly name: string;
  readonly values: readonly (number | undefined)[];
}

export interface Band {
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

const [width, height] = [860, 240];
const [left, right, top, bottom] = [56, 16, 42, 38];
/** An upper estimate for the labels' font. */
const characterWidth = 7;
/** Readable on light and dark backgrounds, and with red-green color blindness. */
export const colors = ['#3f7fd0', '#d9822b', '#8a5cc2', '#2c9c8a'];

export interface Chart {
  readonly title: string;
  readonly unit: string;
  readonly lines: readonly Line[];
  /** Fault intervals, drawn behind the lines. */
  readonly bands: readonly Band[];
}

export const chartStyle = `text { font: 11px system-ui, sans-serif; fill: #7a8496 } .title { font-size: 14px; font-weight: 600 } .grid { stroke: #8a94a6; stroke-opacity: .3; fill: none }
.line { fill: none; stroke-width: 1.8; stroke-linejoin: round; stroke-linecap: round } .fault { fill: #d9822b; opacity: .18 }`;

/** Draws stacked time series charts, which share their time axis, as one self-contained SVG. */
export function drawCharts(charts: readonly Chart[]): string {
  const seconds = Math.max(1, ...charts.flatMap(({ lines }) => lines.map(({ values }) => values.length)));
  const drawn = charts.map((chart, index) => `<g transform="translate(0 ${index * height})">${drawChart(chart, seconds)}</g>`);
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${charts.length * height}" role="img" aria-label="${escaped(charts.map(({ title }) => title).join(', '))}"><style>${chartStyle}</style>
${drawn.join('\n')}
</svg>`;
}

function drawChart({ title, unit, lines, bands }: Chart, seconds: number): string {
  const highest = Math.max(1, ...lines.flatMap(({ values }) => values.map((value) => value ?? 0)));
  const step = niceStep(highest / 4);
  const axisMax = Math.ceil(highest / step) * step;
  const x = (second: number) => left + ((width - left - right) * second) / seconds;
  const y = (value: number) => height - bottom - ((height - top - bottom) * value) / axisMax;
  const ticks = Array.from({ length: Math.round(axisMax / step) + 1 }, (_, index) => index * step);
  const timeStep = niceStep(seconds / 6);
  const times = Array.from({ length: Math.floor(seconds / timeStep) + 1 }, (_, index) => index * timeStep);
  const names = lines.map(({ name }, index) => `<tspan dx="10" fill="${colors[index]}">${escaped(name)}</tspan>`);
  return [
    `<text x="${left}" y="18" class="title">${escaped(title)}<tspan dx="8" font-weight="400">${escaped(unit)}</tspan>${names.join('')}</text>`,
    ...bands.map(({ name, from, to }) => {
      const bandWidth = Math.max(2, x(Math.min(to, seconds)) - x(from));
      const band = `<rect class="fault" x="${round(x(from))}" y="${top}" width="${round(bandWidth)}" height="${height - top - bottom}"/>`;
      // The label of a late fault ends at the edge of the chart.
      const center = Math.min(x(from) + bandWidth / 2, width - (name.length * characterWidth) / 2);
      return `${band}<text x="${round(center)}" y="${top - 5}" text-anchor="middle">${escaped(name)}</text>`;
    }),
    ...ticks.map(
      (value) =>
        `<path class="grid" d="M${left} ${round(y(value))}H${width - right}"/><text x="${left - 6}" y="${round(y(value) + 4)}" text-anchor="end">${formatTick(value)}</text>`,
    ),
    ...times.map((second) => `<text x="${round(x(second))}" y="${height - 20}" text-anchor="middle">${second} s</text>`),
    ...lines.map(({ values }, index) => `<path class="line" stroke="${colors[index]}" d="${pathOf(values, x, y)}"/>`),
  ].join('');
}

function pathOf(values: Line['values'], x: (second: number) => number, y: (value: number) => number): string {
  let pen = 'M';
  return values
    .flatMap((value, index) => {
      if (value === undefined) return ((pen = 'M'), []);
      // A value without neighbors is drawn as a short dash.
      const dash = pen === 'M' && values[index + 1] === undefined ? 'm-2 0h4' : '';
      const point = `${pen}${round(x(index + 0.5))} ${round(y(value))}${dash}`;
      pen = 'L';
      return [point];
    })
    .join('');
}

/** Rounds up to 1, 2 or 5 times a power of ten. */
function niceStep(least: number): number {
  const power = 10 ** Math.floor(Math.log10(least));
  return [1, 2, 5, 10].map((each) => each * power).find((each) => each >= least)!;
}

function formatTick(value: number): string {
  return Number(value.toPrecision(6)).toLocaleString('en-US');
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}

export function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');
}
