import type { UserId } from '../../../../events/ids.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { findActorById } from '../../stores/actors/queries.ts';
import { refreshActor } from '../../stores/actors/resolve.ts';
import type { ActivityHandler } from '../../stores/actors/incoming.ts';
import { hostOf, uriOf } from '../../protocol/document.ts';
import { FetchFailed } from '../../protocol/fetch-failed.ts';
import { enqueueTasks, ignoreFetchFailure, type Task } from '../../delivery/tasks/task.ts';
import { findRecentMove, startCooldown } from './queries.ts';
import { findConsentingTarget } from './target.ts';
import { startTransfers } from './transfer.ts';

interface AnnouncedMove {
  readonly sourceId: UserId;
  readonly targetUri: string;
  /** Tells a postponed task from the one that queues it. */
  readonly postponements: number;
}

/** The target's server may still serve a cached profile without the alias. Mastodon's lasts three minutes, and these retries take four. */
const aliasAttemptsMax = 9;

export const handleMove: ActivityHandler = async ({ services, activity, actorUri, known }) => {
  if (uriOf(activity['object']) !== actorUri) return false;
  const targetUri = uriOf(activity['target']);
  if (known && targetUri)
    await enqueueTasks(services, verifyMoveTask, [
      { input: { sourceId: known.userId, targetUri, postponements: 0 }, host: hostOf(actorUri) },
    ]);
  return true;
};

/** Moves local followers if the new account names the old one as an alias, and the old profile does not point elsewhere. */
export const verifyMoveTask: Task<AnnouncedMove> = {
  name: 'verify move',
  async run(services, announced, attempt) {
    const [{ database }, { sourceId, targetUri, postponements }] = [services, announced];
    await waitForLogTail(services);
    const source = await findActorById(database, sourceId);
    if (source === undefined || source.isSuspended) return;
    // The signed Move is enough: people often leave a server that is shutting down, and not all servers publish `movedTo`.
    const profile = await refreshActor(services, source).catch(ignoreFetchFailure);
    if ((uriOf(profile?.['movedTo']) ?? targetUri) !== targetUri) return;

    const targetId = await findConsentingTarget(services, source.uri, targetUri);
    if (targetId === undefined) throw new FetchFailed(attempt < aliasAttemptsMax ? 'unavailable' : 'refused', 'the alias is missing');

    const recent = await findRecentMove(database, sourceId);
    if (recent === undefined) {
      await startTransfers(services, { sourceId, targetId });
      await startCooldown(database, { sourceId, targetId });
    } else if (recent.targetId !== targetId) {
      const input = { ...announced, postponements: postponements + 1 };
      await enqueueTasks(services, verifyMoveTask, [{ input, host: hostOf(source.uri), delayMs: recent.remainingMs }]);
    }
  },
};
