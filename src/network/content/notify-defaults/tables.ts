import type { UserId } from '../../../events/ids.ts';
import type { EventContext } from '../../../projections/tables/table.ts';
import type { FollowOptionChosen } from '../../graph/follow-options/events.ts';
import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { isChannelId } from '../../model/values/channel.ts';

const defaults = readModelTable({
  name: 'notify_defaults',
  columns: { channel_id: 'uuid not null', setting: 'text not null', place: 'bigint not null' },
  key: ['channel_id'],
  addedBy: { ChannelNotifyDefaultSet: ({ setting }, { user }) => ({ channel_id: user, setting }) },
  removedBy: { ChannelNotifyDefaultSet: (_, { user }) => ({ channel_id: user }) },
  onAccountDeletion: { deleteBy: ['channel_id'] },
});

const toRow = ({ followeeId, option }: FollowOptionChosen, { user }: EventContext): { user_id: UserId; channel_id: UserId }[] =>
  option === 'notify' && isChannelId(followeeId) ? [{ user_id: user, channel_id: followeeId }] : [];

/** The users whose last choice was not to be notified. A row outlives the membership, so that being added again cannot override it. */
const optOuts = readModelTable({
  name: 'notify_opt_outs',
  columns: { user_id: 'uuid not null', channel_id: 'uuid not null', place: 'bigint not null' },
  key: ['user_id', 'channel_id'],
  indexes: { notify_opt_outs_by_channel: '(channel_id)' },
  addedBy: { FollowOptionChosen: (event, context) => (event.on ? [] : toRow(event, context)) },
  unless: wasDeleted('new.channel_id'),
  removedBy: { FollowOptionChosen: (event, context) => (event.on ? toRow(event, context) : []) },
  onAccountDeletion: { deleteBy: ['user_id', 'channel_id'] },
});

export const notifyDefaultTables = [defaults, optOuts];
