import type { SchemaName } from '../projection.ts';

/** A projection and the node that runs it. */
export interface Placement {
  readonly projection: SchemaName;
  readonly weight: number;
  readonly holder: string;
  /** The nodes that it may move to. */
  readonly candidates: readonly string[];
}

export interface Move {
  readonly projection: SchemaName;
  readonly from: string;
  readonly to: string;
}

/**
 * Returns the move that evens out the nodes' loads the most, or undefined if none helps. Every move lowers the sum of the squared loads, so
 * moves cannot cycle. The result does not depend on the order of the input, so all nodes choose the same move.
 */
export function chooseNextMove(placements: readonly Placement[]): Move | undefined {
  const loads = new Map<string, number>();
  for (const { holder, weight } of placements) loads.set(holder, (loads.get(holder) ?? 0) + weight);
  // If two moves gain the same, the lighter projection moves.
  const lightestFirst = placements.toSorted((a, b) => a.weight - b.weight || (a.projection < b.projection ? -1 : 1));
  let best: Move | undefined;
  let bestGain = 0;
  for (const { projection, weight, holder: from, candidates } of lightestFirst)
    for (const to of candidates.toSorted()) {
      const gain = weight * (loads.get(from)! - weight - (loads.get(to) ?? 0));
      if (gain > bestGain) [best, bestGain] = [{ projection, from, to }, gain];
    }
  return best;
}
