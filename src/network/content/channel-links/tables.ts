import type { UserId } from '../../../events/ids.ts';
import { invitationIdOf } from '../../identity/registration/invitations/codes.ts';
import { readModelTable } from '../../model/declarations/table.ts';

export const linkIdOf = (channelId: UserId, code: string): string => `${channelId} ${code}`;

/** Includes expired links until the channel's next one is created. */
const links = readModelTable({
  name: 'channel_links',
  columns: {
    id: 'text not null',
    code: 'text not null',
    place: 'bigint not null',
    channel_id: 'uuid not null',
    // Null for a server key.
    creator_id: 'uuid',
    // Milliseconds since the epoch.
    expires_at: 'bigint not null',
    // Null if there is no limit.
    uses_max: 'integer',
    use_count: 'count',
  },
  key: ['channel_id', 'code'],
  indexes: { channel_links_by_code: '(code)', channel_links_by_id: '(id)' },
  addedBy: {
    ChannelLinkCreated: ({ code, expiresAt, by = null, uses = null }, { user }) => ({
      id: linkIdOf(user, code),
      code,
      channel_id: user,
      creator_id: by,
      expires_at: expiresAt,
      uses_max: uses,
    }),
  },
  removedBy: {
    ChannelLinkEnded: ({ code }, { user }) => ({ channel_id: user, code }),
    ChannelManagerRemoved: ({ userId }, { user }) => ({ channel_id: user, creator_id: userId }),
  },
  onAccountDeletion: { deleteBy: ['channel_id'] },
});

/** The rows outlast their link, for the channel's log. Neither leaving the channel nor deleting the account gives a use back. */
const uses = readModelTable({
  name: 'channel_link_uses',
  columns: {
    link_id: 'text not null',
    user_id: 'uuid not null',
    place: 'bigint not null',
    channel_id: 'uuid not null',
    creator_id: 'uuid',
  },
  key: ['link_id', 'user_id'],
  indexes: { channel_link_uses_by_place: '(link_id, place)', channel_link_uses_by_channel: '(channel_id)' },
  countedIn: { 'channel_links.use_count': 'link_id' },
  addedBy: {
    ChannelLinkUsed: ({ code, userId, creatorId = null }, { user }) => ({
      link_id: linkIdOf(user, code),
      user_id: userId,
      channel_id: user,
      creator_id: creatorId,
    }),
  },
  onAccountDeletion: { deleteBy: ['channel_id'] },
});

/** The id that an invitation to the site has if it shares a link's code. The row outlasts the link, so that the invitation cannot. */
const issuedLinks = readModelTable({
  name: 'issued_channel_links',
  columns: { invitation_id: 'text not null', place: 'bigint not null' },
  key: ['invitation_id'],
  addedBy: { ChannelLinkCreated: ({ code }) => ({ invitation_id: invitationIdOf(code) }) },
  onAccountDeletion: { keepBecause: 'it names no users' },
});

export const channelLinkTables = [links, uses, issuedLinks];
