import { t } from '../base/texts.ts';
import { secondsAveraged, type Rate } from './metrics.ts';
import { formatNumber, formatPeriod } from './format.ts';
import { localizeRates } from './subjects.ts';

interface ChartProps {
  readonly title: string;
  readonly description: string;
  /** One for each second, oldest first. */
  readonly counts: readonly number[];
  readonly types: readonly Rate[];
}

const height = 24;
/** The line is smoothed to about this many distinct values. */
const resolution = 40;

const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);
const average = (counts: readonly number[]): number => sum(counts) / Math.max(counts.length, 1);

/** Shows a metric's current rate above a chart of the last minutes. */
export function Chart({ title, description, counts, types }: ChartProps) {
  const step = Math.ceil(counts.length / resolution);
  const values = counts.map((_, index) => average(counts.slice(Math.max(0, index + 1 - step), index + 1)));
  // On a linear scale, one burst, such as an import, would flatten everything else for minutes.
  const top = Math.log1p(ceiling(Math.max(...values, 0)));
  const points = values.map((value, index) => `${index},${(height - 1 - (Math.log1p(value) / top) * (height - 2)).toFixed(2)}`);
  const line = `M${points.join('L')}`;
  const width = Math.max(counts.length - 1, 1);
  return (
    <section class="card chart">
      <h2>{title}</h2>
      <p class="number">{formatNumber(average(counts.slice(-secondsAveraged)))}</p>
      <p class="soft">{description}</p>
      <svg viewBox={`0 0 ${width} ${height}`} preserveAspectRatio="none" role="img" aria-label={t('dashboard.chartLabel', { title })}>
        {values.length > 1 && (
          <g>
            <path class="area" d={`${line}V${height}H0Z`} />
            <path class="line" d={line} />
          </g>
        )}
      </svg>
      <p class="soft totals">
        <span>{t('dashboard.total', { number: formatNumber(sum(counts)), period: formatPeriod(counts.length) })}</span>
        <span>{t('dashboard.peak', { number: formatNumber(Math.max(...counts, 0)) })}</span>
      </p>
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
