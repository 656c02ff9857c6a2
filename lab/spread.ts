/** The median and the range of repeated measurements. */
export interface Spread {
  readonly median: number;
  readonly min: number;
  readonly max: number;
}

export function spreadOf(values: readonly number[]): Spread {
  return { median: medianOf(values), min: Math.min(...values), max: Math.max(...values) };
}

export function medianOf(values: readonly number[]): number {
  const sorted = values.toSorted((one, other) => one - other);
  return (sorted[Math.floor((sorted.length - 1) / 2)]! + sorted[Math.ceil((sorted.length - 1) / 2)]!) / 2;
}

/** Returns `120 (95 to 130)`, or only the median if both ends of the range look the same. */
export function formatSpread({ median, min, max }: Spread, format: (value: number) => string): string {
  return format(min) === format(max) ? format(median) : `${format(median)} (${format(min)} to ${format(max)})`;
}
