import type { StreamName } from '../../../events/ids.ts';
import { redactionOf } from '../../../events/redaction.ts';
import { eventTypes } from '../../../network/events.ts';
import { erasureStreams } from '../../../network/instance/erasure/events.ts';
import type { Commits } from '../commits.ts';
import type { Gaps } from '../gaps.ts';
import type { LostCommit } from './precautions.ts';

const streamsOfRuns: readonly StreamName[] = [erasureStreams.ErasureStarted, erasureStreams.ErasureCompleted];

export function mayRecordErasure({ stream, isWitnessed }: LostCommit): boolean {
  return stream === undefined ? !isWitnessed : streamsOfRuns.includes(stream);
}

/**
 * Returns those of the commits from a backup that must not be used. An unknown commit may have deleted their content, and an erasure has
 * or may have run since. Without the deletion, repeating that erasure would leave the content in place.
 */
export function findPossiblyErased(
  taken: readonly number[],
  lost: readonly LostCommit[],
  commits: Commits,
  gaps: Gaps,
  isEndUnknown: boolean,
): Set<number> {
  const lostRun = isEndUnknown ? Infinity : (lost.findLast(mayRecordErasure)?.commit ?? 0);
  const lastErasure = Math.max(lostRun, ...streamsOfRuns.map((stream) => gaps.endOf(stream).commit));
  const unknown = lost.filter(({ commit, isWitnessed }) => !isWitnessed && commit < lastErasure);
  const lastUnknown = new Map(unknown.map(({ stream, commit }) => [stream, commit]));
  return new Set(
    taken.filter((number) => {
      const { stream, events } = commits.at(number)!;
      const isFollowed = [stream, undefined].some((owner) => (lastUnknown.get(owner) ?? 0) > number);
      return isFollowed && events.some((event) => redactionOf(event, eventTypes)?.rules?.length);
    }),
  );
}
