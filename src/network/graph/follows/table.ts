import type { DomainEvent } from '../../../events/event-types.ts';
import type { EventContext } from '../../../projections/tables/table.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';
import { isChannel } from '../../model/values/channel.ts';
import { followsEndedBy, toFollow } from './ended.ts';

/**
 * Current follows, which include the memberships of channels. A block removes follows in both directions and prevents new ones. For pending follows, see
 * `follow-requests/transitions.ts`.
 */
export const follows = readModelTable({
  name: 'follows',
  columns: {
    follower: 'uuid not null',
    followee: 'uuid not null',
    place: 'bigint not null',
    // Milliseconds since the epoch.
    followed_at: 'bigint not null',
    // Null unless a migration made it.
    migrated: 'boolean',
  },
  key: ['follower', 'followee'],
  indexes: {
    followers_by_place: '(followee, place)',
    following_by_place: `(follower, place) where not ${isChannel('followee')}`,
    memberships_by_place: `(follower, place) where ${isChannel('followee')}`,
  },
  addedBy: {
    UserFollowed: ({ followeeId, originalTime }, { user, time }) => ({
      follower: user,
      followee: followeeId,
      followed_at: originalTime ?? time,
      migrated: originalTime === undefined ? null : true,
    }),
  },
  unless: [
    wasDeleted('new.followee'),
    'exists (select from schema.blocks where (blocker, blocked) = (new.followee, new.follower))',
    'exists (select from schema.blocks where (blocker, blocked) = (new.follower, new.followee))',
  ],
  removedBy: {
    UserUnfollowed: toEndedRows,
    FollowerRemoved: toEndedRows,
    UserBlocked: toEndedRows,
    // Removes follows that were recorded during the block, in case they are applied in the same batch as the unblock.
    UserUnblocked: toEndedRows,
  },
  countedIn: {
    'users.follower_count': 'followee',
    'users.following_count': { by: 'follower', where: `not ${isChannel('followee')}` },
    'channels.member_count': { by: 'followee', where: isChannel('followee') },
  },
  appendedByReplay: true,
  onAccountDeletion: 'in-batches',
});

function toEndedRows(event: DomainEvent, { user }: EventContext) {
  return followsEndedBy(event).map((ended) => toFollow(user, ended));
}
