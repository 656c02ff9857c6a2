import type { UserId } from '../../../events/ids.ts';
import type { EventContext } from '../../../projections/tables/table.ts';
import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { isChannelId } from '../../model/values/channel.ts';

const toRow = ({ followerId }: { readonly followerId: UserId }, { user }: EventContext) =>
  isChannelId(user) ? { channel_id: user, user_id: followerId } : [];

/** Admissions that have begun and are not complete. A row usually lasts a few milliseconds. */
const admissions = readModelTable({
  name: 'channel_admissions',
  columns: {
    channel_id: 'uuid not null',
    user_id: 'uuid not null',
    place: 'bigint not null',
    // Set for the guest of a site invitation, whom the channel may not have heard of yet.
    inviter_id: 'uuid',
    // Set if that guest signed up with a link to the channel.
    link_code: 'text',
    // Milliseconds since the epoch.
    began_at: 'bigint not null',
  },
  key: ['channel_id', 'user_id'],
  indexes: { channel_admissions_by_user: '(user_id)' },
  addedBy: {
    ChannelAdmissionRequested: ({ channelId, inviterId, linkCode = null }, { user, time }) => ({
      channel_id: channelId,
      user_id: user,
      inviter_id: inviterId,
      link_code: linkCode,
      began_at: time,
    }),
    ChannelInvitationSent: ({ userId, admitsAs }, { user, time }) =>
      admitsAs ? { channel_id: user, user_id: userId, inviter_id: null, link_code: null, began_at: time } : [],
  },
  unless: [wasDeleted('new.user_id'), wasDeleted('new.channel_id')],
  removedBy: { FollowerAccepted: toRow, FollowerRemoved: toRow },
  onAccountDeletion: { deleteBy: ['channel_id', 'user_id'] },
});

/** The last time that a user left a channel, was removed or banned, was turned down, or that their invitation ended without a membership. */
const departures = readModelTable({
  name: 'channel_departures',
  // `declined`: the user only declined an invitation.
  columns: { channel_id: 'uuid not null', user_id: 'uuid not null', place: 'bigint not null', declined: 'boolean not null' },
  key: ['channel_id', 'user_id'],
  indexes: { channel_departures_by_user: '(user_id)' },
  addedBy: {
    FollowerRemoved: ({ followerId, withdrawn }, { user }) =>
      isChannelId(user) && !withdrawn ? { channel_id: user, user_id: followerId, declined: false } : [],
  },
  changedBy: {
    ChannelInvitationAnswered: ({ userId, accepted }, { user }) => (accepted ? [] : { channel_id: user, user_id: userId, declined: true }),
  },
  unless: wasDeleted('new.user_id'),
  removedBy: { FollowerRemoved: (event, context) => (event.withdrawn ? [] : toRow(event, context)) },
  onAccountDeletion: { deleteBy: ['channel_id', 'user_id'] },
});

export const channelAdmissionTables = [admissions, departures];
