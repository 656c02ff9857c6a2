import { locale, t } from '../base/texts.ts';

const integerFormat = new Intl.NumberFormat(locale, { maximumFractionDigits: 0 });
const decimalFormat = new Intl.NumberFormat(locale, { maximumFractionDigits: 1 });

/** Shows one decimal place below 10, and none otherwise. */
export function formatNumber(value: number): string {
  return (value < 10 ? decimalFormat : integerFormat).format(value);
}

export function formatDuration(ms: number): string {
  return ms < 1_000
    ? t('dashboard.milliseconds', { number: formatNumber(ms) })
    : t('dashboard.seconds', { number: decimalFormat.format(ms / 1_000) });
}

export function formatPeriod(seconds: number): string {
  const [value, unit] = seconds < 60 ? [seconds, 'second'] : [seconds / 60, 'minute'];
  return value.toLocaleString(locale, { style: 'unit', unit, maximumFractionDigits: 1 });
}

export function formatAge(seconds: number): string {
  const units = [
    ['day', 86_400],
    ['hour', 3_600],
    ['minute', 60],
  ] as const;
  const [unit, size] = units.find(([, each]) => seconds >= 2 * each) ?? (['second', 1] as const);
  return new Intl.RelativeTimeFormat(locale).format(-Math.floor(seconds / size), unit);
}

export function formatBytes(bytes: number): string {
  const [value, unit] = bytes < 1e9 ? [bytes / 1e6, 'megabyte'] : [bytes / 1e9, 'gigabyte'];
  return value.toLocaleString(locale, { style: 'unit', unit, maximumFractionDigits: value < 10 ? 1 : 0 });
}

/** Hues that are distinguishable on a projector. They are assigned by name, so a restarted node keeps its color. */
const hues = [195, 62, 305, 140, 25, 255, 100, 345];
const nodeNames: string[] = [];

export function hueOf(name: string): number {
  if (!nodeNames.includes(name)) nodeNames.push(name);
  return hues[nodeNames.indexOf(name) % hues.length]!;
}
