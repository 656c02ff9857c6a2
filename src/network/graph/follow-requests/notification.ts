import { readModelTable } from '../../model/declarations/table.ts';
import { isChannel } from '../../model/values/channel.ts';

/**
 * The positions at which users ended their own follows or requests. Every repeated follow has one before it, even if the follower was
 * removed.
 */
export const unfollows = readModelTable({
  name: 'unfollows',
  columns: { follower: 'uuid not null', followee: 'uuid not null', place: 'bigint not null' },
  key: ['follower', 'followee', 'place'],
  addedBy: {
    UserUnfollowed: ({ followeeId }, { user }) => ({ follower: user, followee: followeeId }),
    UserBlocked: ({ blockedId }, { user }) => ({ follower: user, followee: blockedId }),
  },
  onAccountDeletion: { deleteBy: ['follower'] },
});

/**
 * Selects the position and time of the notification for the new request with the alias `request`, if it has one. Nothing that this depends
 * on can change while the request is pending, so it is stored.
 *
 * Asking again and again pesters nobody. A channel's managers are notified about a user's first request, and the first since that user was
 * last a member. A user keeps the notification of the first follow. A request needs a decision, though, so it is a new notification if
 * an earlier one was accepted, or if the account has become private since the first follow.
 */
export function notificationOfRequest(request: string): string {
  const pair = `(${request}.follower, ${request}.followee)`;
  const toChannel = isChannel(`${request}.followee`);
  // Each repeated request comes with an unfollow. The first unfollow after an acceptance or a lock ended something else.
  const isFirstSince = `not exists (select from schema.unfollows
    where (unfollows.follower, unfollows.followee) = ${pair} and unfollows.place > coalesce(since, 0) offset (since is not null)::int)`;
  return `select case when is_new then ${request}.place else first_place end, case when is_new then ${request}.followed_at else first_time end
    from (select original.place as first_place, original.notified_at as first_time,
        case when ${toChannel} then ${request}.migrated is null else since > original.place end and ${isFirstSince} as is_new
      from (select greatest((select place from schema.acceptances yes where (yes.follower, yes.followee) = ${pair}),
        (select max(place) from schema.locks where user_id = ${request}.followee and not ${toChannel})) as since offset 0) latest
      left join lateral (select place, notified_at from schema.notifications
        where (actor, recipient) = ${pair} and (kind, about) = ('FOLLOW', ${request}.follower) offset 0) original
        on original.place <= ${request}.place offset 0) decided`;
}
