import type { DomainEvent } from '../../events/event-types.ts';
import type { UserId } from '../../events/ids.ts';

type Follow = readonly [follower: UserId, followee: UserId];

/**
 * Consumes events in log order, and returns the follows from `followers` to `followees` that each one activates. It is independent of the
 * projections and the gateway.
 */
export function createFollowTracker(
  followers: ReadonlySet<UserId>,
  followees: ReadonlySet<UserId>,
): (event: DomainEvent, user: UserId) => Follow[] {
  /** The pending follow requests of each private account. */
  const requests = new Map<UserId, Set<UserId>>();
  return (event, user) => {
    const own = requests.get(user);
    if (event.type === 'UserFollowed' && followers.has(user))
      return requests.get(event.followeeId)?.add(user) ? [] : [[user, event.followeeId]];
    if (event.type === 'FollowerAccepted') return own?.delete(event.followerId) ? [[event.followerId, user]] : [];
    if (event.type === 'AccountUnlocked' && requests.delete(user)) return [...own!].map((follower) => [follower, user]);
    if (event.type === 'AccountLocked' && followees.has(user)) requests.set(user, new Set());
    if (event.type === 'UserUnfollowed') requests.get(event.followeeId)?.delete(user);
    if (event.type === 'FollowerRemoved') own?.delete(event.followerId);
    if (event.type === 'UserBlocked' || event.type === 'UserUnblocked') {
      own?.delete(event.blockedId);
      requests.get(event.blockedId)?.delete(user);
    }
    return [];
  };
}
