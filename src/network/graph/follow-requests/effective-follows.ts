import type { EventType } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import type { LoggedEvent } from './queries.ts';

// The timeline index and the live feed have no concept of follow requests. Events are translated for them, so that they see `UserFollowed`
// when a follow takes effect and `UserUnfollowed` when it ends.

export const followStartEvents: readonly EventType[] = ['UserFollowed', 'FollowerAccepted', 'AccountUnlocked'];
export const followerChangeEvents: readonly EventType[] = [...followStartEvents, 'FollowerRemoved'];

/** `newFollowers` are the users whose follows took effect with this event. */
export function toEffectiveFollows<Enriched extends LoggedEvent>(
  enriched: Enriched,
  newFollowers: readonly UserId[] = [],
): Enriched | Enriched[] {
  const { event, user } = enriched;
  const toFollow = (follower: UserId): Enriched => ({ ...enriched, user: follower, event: { type: 'UserFollowed', followeeId: user } });
  switch (event.type) {
    case 'UserFollowed':
      return newFollowers.length > 0 ? enriched : { ...enriched, event: { type: 'CommandNoted' }, logged: { event, user } };
    case 'FollowerAccepted':
      return newFollowers.map((follower) => ({ ...toFollow(follower), logged: { event, user } }));
    case 'AccountUnlocked':
      return [enriched, ...newFollowers.map(toFollow)];
    case 'FollowerRemoved':
      return { ...enriched, user: event.followerId, event: { type: 'UserUnfollowed', followeeId: user } };
    default:
      return enriched;
  }
}
