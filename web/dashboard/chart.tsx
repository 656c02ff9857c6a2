import { t } from '../base/texts.ts';
import { samples, secondsShown, type Rate, type Sample } from './metrics.ts';
import { formatNumber } from './format.ts';
import { localizeRates } from './subjects.ts';

interface ChartProps {
  readonly title: string;
  readonly description: string;
  readonly read: (sample: Sample) => number;
  readonly types: readonly Rate[];
}

const [width, height] = [secondsShown, 24];

/** Shows a metric's current value above a chart of the last minute. */
export function Chart({ title, description, read, types }: ChartProps) {
  const { number, latest } = samples.value;
  const values = latest.map(read);
  const top = ceiling(Math.max(...values, 0));
  // The newest point starts beyond the right edge and slides in.
  const points = values.map(
    (value, index) => `${width + 1 - (values.length - 1 - index)},${(height - (value / top) * (height - 2)).toFixed(2)}`,
  );
  const line = `M${points.join('L')}`;
  const start = width + 2 - values.length;
  return (
    <section class="card chart">
      <h2>{title}</h2>
      <p class="number">{formatNumber(values.at(-1) ?? 0)}</p>
      <p class="soft">{description}</p>
      <svg viewBox={`0 0 ${width} ${height}`} preserveAspectRatio="none" role="img" aria-label={t('dashboard.chartLabel', { title })}>
        {values.length > 1 && (
          <g key={number} class="moving">
            <path class="area" d={`${line}V${height}H${start}Z`} />
            <path class="line" d={line} />
          </g>
        )}
      </svg>
      <ul class="types">
        {localizeRates(types)
          .slice(0, 3)
          .map(({ type, perSecond }) => (
            <li key={type}>
              <span>{type}</span> <b>{formatNumber(perSecond)}</b>
            </li>
          ))}
      </ul>
    </section>
  );
}

/** Rounds up to 5, 10, 20, 50, 100 and so on, so that the scale rarely changes. */
function ceiling(value: number): number {
  for (let power = 5; ; power *= 10) for (const step of [1, 2, 4]) if (value <= power * step) return power * step;
}
