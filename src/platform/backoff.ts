/** The delay after this many consecutive failures. It is `msMin` after the first, and doubles with each further one. */
export function exponentialBackoffMs(failures: number, msMin: number, msMax: number): number {
  return Math.min(msMin * 2 ** (failures - 1), msMax);
}
