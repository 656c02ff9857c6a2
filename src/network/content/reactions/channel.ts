import type { UserId } from '../../../events/ids.ts';
import type { PostRow } from '../../model/rows/post-row.ts';

// The event feed also works without the read models, so a like or a record stores the channel of its post.

export const channelIdField = [
  'string | undefined',
  'The channel that the post is in, if any. It is also absent from migrated events, and from those written before the upgrade to 0.6.0.',
] as const;

export const channelOfReaction = ({ channel }: PostRow): { readonly channelId?: UserId } => (channel ? { channelId: channel.id } : {});
