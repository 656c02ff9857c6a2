import { median } from '../harness.ts';

export const samplesCompared = 3;
/** How far a sample may be from the median. Smaller differences are noise on most machines. */
const deviationMax = 0.1;
/** A process that is still being optimized can get cheaper in steps that are each smaller than the noise. */
const declineMax = 0.05;

/**
 * Decides whether a warm-up is complete, given the CPU time per operation of its rounds, oldest first. The last three must be within 10% of
 * their median, and the last of them at most 5% cheaper than the first.
 */
export function isSteady(costs: readonly number[]): boolean {
  if (costs.length < samplesCompared) return false;
  const recent = costs.slice(-samplesCompared);
  const middle = median(recent);
  return recent.every((cost) => Math.abs(cost / middle - 1) <= deviationMax) && recent.at(-1)! >= recent[0]! * (1 - declineMax);
}
