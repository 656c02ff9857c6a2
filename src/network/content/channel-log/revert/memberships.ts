import { isChannelId } from '../../../model/values/channel.ts';
import { limits } from '../../../../config/limits.ts';
import { readModelTable } from '../../../model/declarations/table.ts';
import { wasDeleted } from '../../../identity/accounts/inactive-accounts.ts';

// Readmitting a member begins a new follow. These tables remember what belonged to the old one.

const columns = { user_id: 'uuid not null', channel_id: 'uuid not null', place: 'bigint not null' } as const;
const onAccountDeletion = { deleteBy: ['user_id', 'channel_id'] } as const;

/** Like `follow_options`, except that a removal or a ban leaves the rows. */
const keptOptions = readModelTable({
  name: 'kept_channel_options',
  columns: { ...columns, option: 'text collate "C" not null' },
  key: ['user_id', 'channel_id', 'option'],
  indexes: { kept_channel_options_by_channel: '(channel_id)' },
  addedBy: {
    FollowOptionChosen: ({ followeeId, option, on }, { user }) =>
      on && isChannelId(followeeId) ? { user_id: user, channel_id: followeeId, option } : [],
  },
  unless: wasDeleted('new.channel_id'),
  removedBy: {
    FollowOptionChosen: ({ followeeId, option, on }, { user }) =>
      !on && isChannelId(followeeId) ? { user_id: user, channel_id: followeeId, option } : [],
    UserUnfollowed: ({ followeeId }, { user }) => (isChannelId(followeeId) ? { user_id: user, channel_id: followeeId } : []),
  },
  onAccountDeletion,
});

/** The memberships that came with an account, whether or not they still exist. See `isShownFollow`. */
const assignedMemberships = readModelTable({
  name: 'assigned_memberships',
  columns,
  key: ['user_id', 'channel_id'],
  indexes: { assigned_memberships_by_channel: '(channel_id)' },
  addedBy: {
    UserFollowed: ({ followeeId }, { user, place }) =>
      isChannelId(followeeId) && place % limits.eventsPerCommitMax > 0 ? { user_id: user, channel_id: followeeId } : [],
  },
  unless: [
    wasDeleted('new.channel_id'),
    `not exists (select from schema.users where users.id = new.user_id
      and users.place / ${limits.eventsPerCommitMax} = new.place / ${limits.eventsPerCommitMax})`,
  ],
  onAccountDeletion,
});

const commitOf = (place: string): string => `${place} / ${limits.eventsPerCommitMax}`;

/** A revert has changed the user's role, and neither its own commit nor a later one has ended the membership. */
const isReadmission = `exists (select from schema.channel_log step
  where (step.channel_id, step.kind, step.target_id) = (new.channel_id, 'ROLE', new.user_id) and undoes is not null and step.place < new.place
    and not exists (select from schema.channel_changes change
      where (change.channel_id, change.kind, change.target_id) = (step.channel_id, 'ROLE', step.target_id)
        and ${commitOf('change.place')} >= ${commitOf('step.place')} and change.place < new.place))`;

/** Each time that a user joined, asked to join or was approved. A readmission continues the old membership, so it has no row. */
const joins = readModelTable({
  name: 'channel_joins',
  columns,
  key: ['user_id', 'channel_id', 'place'],
  indexes: { channel_joins_by_channel: '(channel_id)' },
  addedBy: {
    UserFollowed: ({ followeeId }, { user }) => (isChannelId(followeeId) ? { user_id: user, channel_id: followeeId } : []),
    FollowerAccepted: ({ followerId }, { user }) => (isChannelId(user) ? { user_id: followerId, channel_id: user } : []),
  },
  unless: [wasDeleted('new.channel_id'), wasDeleted('new.user_id'), isReadmission],
  onAccountDeletion,
});

export const membershipTables = [keptOptions, assignedMemberships, joins];
