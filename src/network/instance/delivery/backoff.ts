import { limits } from '../../../config/limits.ts';

/** The delay after this many consecutive failures. */
export function exponentialBackoffMs(failures: number, msMax: number): number {
  return Math.min(limits.deliveryBackoffMsMin * 2 ** (failures - 1), msMax);
}
