import { readModelTable } from '../../model/declarations/table.ts';
import { isChannelId } from '../../model/values/channel.ts';

/** Who managed which channel, from the log position `place` until `ended`. */
export const managerTerms = readModelTable({
  name: 'manager_terms',
  columns: { channel_id: 'uuid not null', user_id: 'uuid not null', place: 'bigint not null', ended: 'bigint' },
  key: ['channel_id', 'user_id', 'place'],
  indexes: { manager_terms_by_user: '(user_id)' },
  addedBy: { ChannelManagerAdded: ({ userId }, { user }) => ({ channel_id: user, user_id: userId, ended: null }) },
  removedBy: {
    ChannelManagerRemoved: ({ userId }, { user }) => ({ channel_id: user, user_id: userId }),
    AccountDeleted: (_, { user }) => (isChannelId(user) ? { channel_id: user } : []),
  },
  keepsRemovedIn: 'ended',
  onAccountDeletion: { keepBecause: 'deleting a reported channel must not hide who managed it' },
});
