import type { StreamName } from '../../../events/ids.ts';
import type { OperationContext } from '../../runtime/context.ts';
import { scan, type Commits } from '../commits.ts';
import type { LostCommit } from './precautions.ts';
import type { Addition } from './recreate-events.ts';

/**
 * Keeps the posts that a lost commit may have restored from being purged, because their time may long have run out.
 * @param suspects The lost commits that may have held a restoration.
 * @param recreated The events that will follow `commits`.
 */
export async function extendRemovals(
  commits: Commits,
  suspects: readonly LostCommit[],
  recreated: readonly Addition[],
  operation: OperationContext,
): Promise<Addition[]> {
  if (suspects.length === 0) return [];
  const removals = new Map<string, Addition & { readonly commit: number }>();
  function apply({ stream, event }: Addition, commit: number): void {
    if (event.type === 'PostRemoved')
      removals.set(event.postId, { stream, commit, event: { type: 'PostRemovalExtended', postId: event.postId } });
    else if (event.type === 'PostRestored' || event.type === 'PostPurged') removals.delete(event.postId);
  }
  await scan(commits.last, 'finding removed posts', operation, (number) => {
    const { stream, events } = commits.at(number)!;
    for (const event of events) apply({ stream, event }, number);
  });
  for (const addition of recreated) apply(addition, Infinity);

  const lastSuspects = new Map<StreamName | undefined, number>(suspects.map(({ stream, commit }) => [stream, commit]));
  return [...removals.values()]
    .filter(({ stream, commit }) => commit < Math.max(lastSuspects.get(stream) ?? 0, lastSuspects.get(undefined) ?? 0))
    .map(({ stream, event }) => ({ stream, event }));
}
