import type { Figures } from '../../src/operations/load/measurements.ts';

export function thousands(value: number): string {
  return Math.round(value).toLocaleString('en-US');
}

export function ms(value: number): string {
  return value < 1_000 ? `${value < 10 ? value.toFixed(1) : Math.round(value)} ms` : `${(value / 1_000).toFixed(1)} s`;
}

export function cores(value: number): string {
  return `${value.toFixed(1)} cores`;
}

export function countErrors({ errors }: Figures): number {
  return Object.values(errors).reduce((sum, count) => sum + count, 0);
}

/** Returns `no errors`, or the counts by error code. */
export function errorsOf(figures: Figures): string {
  const count = countErrors(figures);
  if (count === 0) return 'no errors';
  const kinds = Object.entries(figures.errors).map(([code, times]) => `${thousands(times)} ${code}`);
  return `${thousands(count)} ${count === 1 ? 'error' : 'errors'} (${kinds.join(', ')})`;
}
