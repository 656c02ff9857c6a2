import type { EventType } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Logged } from './queries.ts';

// Memory and pushes know nothing of locks. They hear of a follow where it comes into force, and of an unfollow where it ends.

export const mayBeginFollows: readonly EventType[] = ['UserFollowed', 'FollowerAccepted', 'AccountUnlocked'];
export const changesFollowers: readonly EventType[] = [...mayBeginFollows, 'FollowerRemoved'];

/** `begun`: whose follows the event has begun. */
export function asFollowsInForce<Happened extends Logged>(happened: Happened, begun: readonly UserId[] = []): Happened | Happened[] {
  const { event, user } = happened;
  switch (event.type) {
    case 'UserFollowed':
      return begun.length > 0 ? happened : { ...happened, event: { type: 'CommandNoted' }, request: event };
    case 'FollowerAccepted':
    case 'AccountUnlocked':
      return begun.map((follower) => ({ ...happened, user: follower, event: { type: 'UserFollowed', followeeId: user } }));
    case 'FollowerRemoved':
      return { ...happened, user: event.followerId, event: { type: 'UserUnfollowed', followeeId: user } };
    default:
      return happened;
  }
}
