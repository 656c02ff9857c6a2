import { readModelTable } from '../../model/declarations/table.ts';
import { isChannelId } from '../../model/values/channel.ts';
import type { UserId } from '../../../events/ids.ts';
import type { EventContext } from '../../../projections/tables/table.ts';
import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';

/** Includes deleted channels, because their posts still name them. */
const channels = readModelTable({
  name: 'channels',
  columns: {
    id: 'uuid not null',
    place: 'bigint not null',
    name: 'text not null',
    description: 'text not null',
    // JSON.
    picture: 'text',
    access: 'text not null',
    posting: 'text not null',
    deleted: 'boolean not null',
    // The staff member who last suspended or restored it.
    moderated_by: 'uuid',
    // All its managers are limited, suspended or deleted. `refreshListing` keeps it current.
    delisted: 'boolean not null',
    member_count: 'count',
  },
  key: ['id'],
  indexes: {
    channels_by_place: '(place) where not deleted',
    listed_channels_by_place: `(place) where not deleted and not delisted and access <> 'INVITATION'`,
  },
  addedBy: {
    ChannelCreated: ({ access, posting }, { user }) => ({
      id: user,
      name: '',
      description: '',
      picture: null,
      access,
      posting,
      deleted: false,
      moderated_by: null,
      delisted: false,
    }),
  },
  changedBy: {
    ChannelRulesChanged: ({ access, posting }, { user }) => ({ id: user, access, posting }),
    ChannelModerated: ({ by = null }, { user }) => ({ id: user, moderated_by: by }),
    ProfileChanged: ({ name, bio, avatar }, { user }) =>
      isChannelId(user)
        ? {
            id: user,
            ...(name !== undefined && { name }),
            ...(bio !== undefined && { description: bio }),
            ...(avatar !== undefined && { picture: avatar && JSON.stringify(avatar) }),
          }
        : [],
    AccountDeleted: (_, { user }) => (isChannelId(user) ? { id: user, name: '', description: '', picture: null, deleted: true } : []),
  },
  onAccountDeletion: 'by-feature',
});

const ofUser = {
  columns: { channel_id: 'uuid not null', user_id: 'uuid not null', place: 'bigint not null' },
  key: ['channel_id', 'user_id'],
  onAccountDeletion: { deleteBy: ['channel_id', 'user_id'] },
} as const;

const toRow = ({ userId }: { readonly userId: UserId }, { user }: EventContext) => ({ channel_id: user, user_id: userId });

/**
 * A row outlives the manager's account, as the entry in the channel's actor does, so that the gateway can tell the actor who is absent.
 */
const managers = readModelTable({
  ...ofUser,
  name: 'channel_managers',
  indexes: { channel_managers_by_user: '(user_id)' },
  addedBy: { ChannelManagerAdded: toRow },
  removedBy: { ChannelManagerRemoved: toRow },
  onAccountDeletion: { deleteBy: ['channel_id'] },
});

/** A channel without a row belongs to its longest-serving manager. So does one whose chosen owner has deleted their account. */
const owners = readModelTable({
  ...ofUser,
  name: 'channel_owners',
  key: ['channel_id'],
  addedBy: { ChannelOwnerChanged: toRow },
  removedBy: { ChannelOwnerChanged: (_, { user }) => ({ channel_id: user }), ChannelManagerRemoved: toRow },
  onAccountDeletion: { deleteBy: ['channel_id'] },
});

const endInvitation = ({ followerId }: { readonly followerId: UserId }, context: EventContext) =>
  isChannelId(context.user) ? toRow({ userId: followerId }, context) : [];

const invitations = readModelTable({
  ...ofUser,
  name: 'channel_invitations',
  // `invited_by` is null for a server key, and for an invitation from before senders were recorded.
  columns: { ...ofUser.columns, invited_by: 'uuid' },
  indexes: { channel_invitations_by_user: '(user_id, place)', channel_invitations_by_place: '(channel_id, place)' },
  addedBy: {
    ChannelInvitationSent: (event, context) => ({
      ...toRow(event, context),
      invited_by: event.by === context.user ? null : (event.by ?? null),
    }),
  },
  unless: wasDeleted('new.user_id'),
  removedBy: { ChannelInvitationSent: toRow, FollowerAccepted: endInvitation, FollowerRemoved: endInvitation },
});

export const channelTables = [channels, managers, owners, invitations];
