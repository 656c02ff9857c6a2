import { locale, t } from '../base/texts.ts';

const whole = new Intl.NumberFormat(locale, { maximumFractionDigits: 0 });
const small = new Intl.NumberFormat(locale, { maximumFractionDigits: 1 });

/** As short as it can be read from far away. */
export function figure(value: number): string {
  return (value < 10 ? small : whole).format(value);
}

export function milliseconds(ms: number): string {
  return ms < 1_000 ? t('dashboard.milliseconds', { number: figure(ms) }) : t('dashboard.seconds', { number: small.format(ms / 1_000) });
}

export function size(bytes: number): string {
  const [value, unit] = bytes < 1e9 ? [bytes / 1e6, 'megabyte'] : [bytes / 1e9, 'gigabyte'];
  return value.toLocaleString(locale, { style: 'unit', unit, maximumFractionDigits: value < 10 ? 1 : 0 });
}

/** Hues that are told apart on a projector. A node that is started again has its name, and so its colour. */
const hues = [195, 62, 305, 140, 25, 255, 100, 345];
const known: string[] = [];

export function hueOf(name: string): number {
  if (!known.includes(name)) known.push(name);
  return hues[known.indexOf(name) % hues.length]!;
}
