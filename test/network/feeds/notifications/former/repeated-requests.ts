import { readModelTable } from '../../../../../src/network/model/declarations/table.ts';
import { live } from '../../../../../src/network/model/sql/live-schema.ts';

// Following someone again reuses the first notification, so that nobody can pester a user by following and unfollowing. A request needs a decision, though.
// It is therefore a new notification if an earlier request was accepted, or if the account has become private since the first follow.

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
  appendedByReplay: true,
  onAccountDeletion: { deleteBy: ['follower'] },
});

/** An SQL condition: the `follow_requests` row with the alias `request` replaces the first notification. False after a second unfollow. */
export const isRenewedRequest = `exists (
  select from (select greatest(
      (select yes.place from ${live}.acceptances yes where (yes.followee, yes.follower) = (request.followee, request.follower)),
      (select max(locks.place) from ${live}.locks where locks.user_id = request.followee)) as place offset 0) since
  where since.place > (select original.place from ${live}.notifications original
      where (original.recipient, original.kind, original.actor, original.about) = (request.followee, 'FOLLOW', request.follower, request.follower))
    and not exists (select from ${live}.unfollows
      where (unfollows.follower, unfollows.followee) = (request.follower, request.followee) and unfollows.place > since.place offset 1))`;
