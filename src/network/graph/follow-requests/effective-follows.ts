import type { EventType } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Logged } from './queries.ts';

// Memory and pushes know nothing of locks. They hear of a follow where it comes into force, and of an unfollow where it ends.

export const mayBeginFollows: readonly EventType[] = ['UserFollowed', 'FollowerAccepted', 'AccountUnlocked'];
export const changesFollowers: readonly EventType[] = [...mayBeginFollows, 'FollowerRemoved'];

/** `begun`: whose follows the event has begun. */
export function toEffectiveFollows<Enriched extends Logged>(enriched: Enriched, begun: readonly UserId[] = []): Enriched | Enriched[] {
  const { event, user } = enriched;
  switch (event.type) {
    case 'UserFollowed':
      return begun.length > 0 ? enriched : { ...enriched, event: { type: 'CommandNoted' }, request: event };
    case 'FollowerAccepted':
    case 'AccountUnlocked':
      return begun.map((follower) => ({ ...enriched, user: follower, event: { type: 'UserFollowed', followeeId: user } }));
    case 'FollowerRemoved':
      return { ...enriched, user: event.followerId, event: { type: 'UserUnfollowed', followeeId: user } };
    default:
      return enriched;
  }
}
