import { readModelTable } from '../../model/declarations/table.ts';

/** Includes expired links until the channel's next one is created. */
export const channelLinks = readModelTable({
  name: 'channel_links',
  columns: {
    code: 'text not null',
    place: 'bigint not null',
    channel_id: 'uuid not null',
    // Null for a server key.
    creator_id: 'uuid',
    // Milliseconds since the epoch.
    expires_at: 'bigint not null',
  },
  key: ['channel_id', 'code'],
  indexes: { channel_links_by_code: '(code)' },
  addedBy: {
    ChannelLinkCreated: ({ code, expiresAt, by = null }, { user }) => ({ code, channel_id: user, creator_id: by, expires_at: expiresAt }),
  },
  removedBy: {
    ChannelLinkEnded: ({ code }, { user }) => ({ channel_id: user, code }),
    ChannelManagerRemoved: ({ userId }, { user }) => ({ channel_id: user, creator_id: userId }),
  },
  onAccountDeletion: { deleteBy: ['channel_id'] },
});
