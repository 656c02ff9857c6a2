import type { DomainEvent } from '../../events/event-types.ts';
import type { UserId } from '../../events/ids.ts';

type Follow = readonly [follower: UserId, followee: UserId];

/**
 * Takes the events in the order of the log, and says which follows each brings into force, of those between `followers` and `followees`.
 * It shares nothing with the tables or the gateway.
 */
export function createFollowsInForce(
  followers: ReadonlySet<UserId>,
  followees: ReadonlySet<UserId>,
): (event: DomainEvent, user: UserId) => Follow[] {
  /** Of each locked account. */
  const waiting = new Map<UserId, Set<UserId>>();
  return (event, user) => {
    const own = waiting.get(user);
    if (event.type === 'UserFollowed' && followers.has(user))
      return waiting.get(event.followeeId)?.add(user) ? [] : [[user, event.followeeId]];
    if (event.type === 'FollowerAccepted') return own?.delete(event.followerId) ? [[event.followerId, user]] : [];
    if (event.type === 'AccountUnlocked' && waiting.delete(user)) return [...own!].map((follower) => [follower, user]);
    if (event.type === 'AccountLocked' && followees.has(user)) waiting.set(user, new Set());
    if (event.type === 'UserUnfollowed') waiting.get(event.followeeId)?.delete(user);
    if (event.type === 'FollowerRemoved') own?.delete(event.followerId);
    if (event.type === 'UserBlocked' || event.type === 'UserUnblocked') {
      own?.delete(event.blockedId);
      waiting.get(event.blockedId)?.delete(user);
    }
    return [];
  };
}
