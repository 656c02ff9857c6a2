import { counted } from './counted.ts';

const units = [
  ['week', 7 * 24 * 3_600_000],
  ['day', 24 * 3_600_000],
  ['hour', 3_600_000],
] as const;

/** Parses a period such as `12h`, `7d` or `2 weeks`, or `0`, to milliseconds. */
export function parsePeriod(text: string): number | undefined {
  if (text === '0') return 0;
  const [, amount, suffix] = /^(\d{1,6}) ?([a-z]+)$/.exec(text.toLowerCase()) ?? [];
  const unit = units.find(([name]) => suffix === name[0] || suffix === name || suffix === `${name}s`);
  return unit && Number(amount) * unit[1];
}

/** Formats milliseconds as whole days if possible, and otherwise as hours. */
export function formatPeriod(ms: number): string {
  const hours = Math.round(ms / 3_600_000);
  return hours % 24 === 0 ? counted(hours / 24, 'day') : counted(hours, 'hour');
}
