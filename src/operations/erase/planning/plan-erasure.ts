import type { EventLog } from '../../../events/event-log.ts';
import { userStreamOf, type UserId } from '../../../events/ids.ts';
import { postKey } from '../../../network/content/posts/redaction.ts';
import { eventTypes } from '../../../network/events.ts';
import { imagesInEvent } from '../../../network/instance/media/images-in-event.ts';
import { messageKey } from '../../../network/messaging/direct-messages/events.ts';
import { isErasedImage } from '../../../network/model/values/image.ts';
import { HoldTracker, type Holds } from '../../../network/moderation/evidence/holds/tracker.ts';
import type { PauseIfDue } from '../../../platform/throttle.ts';
import type { OperationContext } from '../../runtime/context.ts';
import { readCommits } from '../../log-copy/read-commits.ts';
import type { ErasurePlan, ErasureScope, Hold } from '../plan.ts';
import { DigestMap } from './digest-map.ts';
import { Endings } from './endings.ts';
import { redactCommit } from './redact-commit.ts';

/** A live use outranks any number of erased ones, because the images of a deleted post can be posted again. */
const imageUse = { none: 0, erased: 1, live: 2 } as const;

/** Reads the log once, up to the cutoff, to find what has been deleted and what moderation still needs. It changes nothing. */
export async function planErasure(
  log: EventLog,
  scope: ErasureScope,
  { operation, pauseIfDue }: { readonly operation: OperationContext; readonly pauseIfDue?: PauseIfDue | undefined },
): Promise<ErasurePlan> {
  const endings = new Endings(eventTypes, scope.deletedBy, scope.now);
  const tracker = new HoldTracker(scope.now);
  for await (const batch of readCommits(log, 'start', scope.cutoff, operation.signal)) {
    for (const commit of batch) {
      endings.add(commit);
      tracker.apply(commit);
    }
    operation.report({ phase: 'finding deleted content', done: batch.at(-1)!.commit, total: scope.cutoff, unit: 'commits' });
    await pauseIfDue?.();
  }
  return createPlan(scope, endings, await tracker.finish(log, operation.signal));
}

function createPlan(scope: ErasureScope, endings: Endings, holds: Holds): ErasurePlan {
  const context = { types: eventTypes, scope, endings, holds };
  const appliedHolds = new Set<Hold>();
  const imageUses = new DigestMap();
  const hasAccount = (userId: UserId) => endings.endOfStream(userStreamOf(userId)) !== undefined;

  function hasSubject({ userId, postId }: Hold): boolean {
    if (postId === undefined) return hasAccount(userId);
    return [postKey({ postId }), messageKey({ messageId: postId })].some((key) => endings.endOf(key, userStreamOf(userId)) > 0);
  }

  return {
    redact(commit) {
      const { value, heldBy } = redactCommit(commit, context);
      for (const hold of heldBy) appliedHolds.add(hold);
      for (const event of value.events)
        for (const image of imagesInEvent(event)) imageUses.raise(image.id, isErasedImage(image) ? imageUse.erased : imageUse.live);
      return value;
    },
    holds: () => [...appliedHolds],
    hasAccount,
    hasImage(id, owner) {
      const use = imageUses.get(id);
      return use === imageUse.none ? owner !== undefined && hasAccount(owner) : use === imageUse.erased;
    },
    lateHold(commit) {
      const hold = holds.placedBy(commit);
      return hold && hasSubject(hold) ? hold : undefined;
    },
  };
}
