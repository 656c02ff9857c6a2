import type { LabResult } from './run.ts';

export interface Variant {
  readonly argv: readonly string[];
  /** The values that distinguish this variant, such as `loss 5, delay 100`. Its repeated runs share the name. */
  readonly name: string;
}

export interface VariantResult {
  readonly name: string;
  readonly result: LabResult;
}

export interface RepeatedRuns {
  readonly name: string;
  readonly runs: readonly LabResult[];
}

/** Reverses every second round, so that no variant always runs first on a machine whose speed drifts. */
export function inAlternatingOrder(variants: readonly Variant[], rounds: number): Variant[] {
  return Array.from({ length: rounds }, (_, round) => (round % 2 === 0 ? variants : variants.toReversed())).flat();
}

/** Collects the runs of each variant, in the order of the first round. */
export function groupRepeats(results: readonly VariantResult[]): RepeatedRuns[] {
  const names = new Set(results.map(({ name }) => name));
  return [...names].map((name) => ({ name, runs: results.filter((each) => each.name === name).map(({ result }) => result) }));
}
