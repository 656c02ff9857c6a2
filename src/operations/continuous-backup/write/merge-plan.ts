import { limits } from '../../../config/limits.ts';
import type { Segment } from '../format/segments.ts';

/**
 * Returns the runs of small, linked segments that are worth merging. No run goes past one of `cuts`, the last commits of the full backups.
 * A merged file therefore expires together with its parts, and keeps erased content no longer than they would.
 */
export function findRuns(chain: readonly Segment[], bytesOf: (segment: Segment) => number, cuts: readonly number[]): Segment[][] {
  const runs: Segment[][] = [];
  for (const segment of chain) {
    const previous = runs.at(-1)?.at(-1);
    const isJoined =
      previous !== undefined &&
      Math.max(bytesOf(previous), bytesOf(segment)) < limits.backupMergeBelowBytes &&
      !cuts.some((cut) => previous.last.commit <= cut && cut < segment.last.commit);
    if (isJoined) runs.at(-1)!.push(segment);
    else runs.push([segment]);
  }
  return runs.filter((run) => run.length > 1);
}

/** Maps each of the `chained` segments, which must be in order, to the others whose commit numbers it includes. */
export function findCovered(chained: readonly Segment[], all: readonly Segment[]): Map<Segment, Segment[]> {
  const needed = new Set(chained);
  const covered = new Map<Segment, Segment[]>();
  let index = 0;
  for (const segment of all.filter((each) => !needed.has(each)).toSorted((a, b) => a.last.commit - b.last.commit)) {
    while (index < chained.length && chained[index]!.last.commit < segment.last.commit) index += 1;
    const cover = chained[index];
    if (cover === undefined || cover.after.commit > segment.after.commit) continue;
    if (!covered.has(cover)) covered.set(cover, []);
    covered.get(cover)!.push(segment);
  }
  return covered;
}
