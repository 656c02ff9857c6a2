import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { follows } from '../follows/table.ts';

/**
 * One row for each option that is on. An option that is chosen just as the followee ends the follow leaves a row without a follow, so
 * readers must check the follow too. Following again removes such a row, because it records an unfollow first.
 */
export const followOptions = readModelTable({
  name: 'follow_options',
  columns: {
    follower: 'uuid not null',
    followee: 'uuid not null',
    option: 'text collate "C" not null',
    // The row comes from a channel's default. See content/notify-defaults.
    by_default: 'boolean not null',
    place: 'bigint not null',
  },
  key: ['follower', 'followee', 'option'],
  indexes: { follow_options_by_followee: '(followee, option, follower)' },
  addedBy: {
    FollowOptionChosen: ({ followeeId, option, on }, { user }) =>
      on ? { follower: user, followee: followeeId, option, by_default: false } : [],
  },
  unless: wasDeleted('new.followee'),
  removedBy: {
    ...follows.removedBy,
    // A choice replaces the default, so that it stays when the default changes.
    FollowOptionChosen: ({ followeeId, option, on }, { user }) => ({
      follower: user,
      followee: followeeId,
      option,
      ...(on && { by_default: true }),
    }),
  },
  onAccountDeletion: { deleteBy: ['follower', 'followee'] },
});
