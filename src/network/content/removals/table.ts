import { limits } from '../../../config/limits.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';

const matchPost = ({ postId }: { readonly postId: PostId }) => ({ post_id: postId });
const removedBy = { PostRemoved: matchPost, PostRestored: matchPost, PostDeleted: matchPost };

/** Records the remover of each post whose deletion is not final yet. The post itself is in `hidden_posts`. */
const postRemovals = readModelTable({
  name: 'post_removals',
  columns: {
    post_id: 'uuid not null',
    place: 'bigint not null',
    author_id: 'uuid not null',
    channel_id: 'uuid',
    authority: 'text not null',
    by_id: 'uuid',
    decision_id: 'text',
    // Milliseconds since the epoch.
    removed_at: 'bigint not null',
    restorable_until: 'bigint not null',
  },
  key: ['post_id'],
  indexes: {
    post_removals_by_author: '(author_id, place)',
    post_removals_for_server: `(place) where authority <> 'STAFF'`,
  },
  addedBy: {
    PostRemoved: ({ postId, channelId = null, authority, by = null, decisionId = null }, { user, time }) => ({
      post_id: postId,
      author_id: user,
      channel_id: channelId,
      authority,
      by_id: by,
      decision_id: decisionId,
      removed_at: time,
      restorable_until: time + limits.removalUndoMs,
    }),
  },
  changedBy: { PostRemovalExtended: ({ postId }, { time }) => ({ post_id: postId, restorable_until: time + limits.removalUndoMs }) },
  removedBy,
  onAccountDeletion: { deleteBy: ['author_id'] },
});

/** A reason goes with its channel, whereas the author can still read the post. */
const removalReasons = readModelTable({
  name: 'removal_reasons',
  columns: { post_id: 'uuid not null', place: 'bigint not null', author_id: 'uuid not null', channel_id: 'uuid', reason: 'text not null' },
  key: ['post_id'],
  indexes: { removal_reasons_by_author: '(author_id)', removal_reasons_by_channel: '(channel_id)' },
  addedBy: {
    PostRemoved: ({ postId, channelId = null, reason }, { user }) =>
      reason ? { post_id: postId, author_id: user, channel_id: channelId, reason } : [],
  },
  unless: wasDeleted('new.channel_id'),
  removedBy,
  onAccountDeletion: { deleteBy: ['author_id', 'channel_id'] },
});

export const removalTables = [postRemovals, removalReasons];
