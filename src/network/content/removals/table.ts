import type { PostId } from '../../model/values/post-id.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';

const matchPost = ({ postId }: { readonly postId: PostId }) => ({ post_id: postId });

/** Who removed each post that can still be restored, and why. The post itself is in `hidden_posts`. */
export const postRemovals = readModelTable({
  name: 'post_removals',
  columns: {
    post_id: 'uuid not null',
    place: 'bigint not null',
    author_id: 'uuid not null',
    channel_id: 'uuid',
    authority: 'text not null',
    by_id: 'uuid',
    reason: 'text',
    decision_id: 'text',
    // Milliseconds since the epoch.
    removed_at: 'bigint not null',
  },
  key: ['post_id'],
  indexes: {
    post_removals_by_author: '(author_id, place)',
    post_removals_by_channel: '(channel_id, place)',
    post_removals_for_server: `(place) where authority <> 'STAFF'`,
  },
  addedBy: {
    PostRemoved: ({ postId, channelId = null, authority, by = null, reason, decisionId = null }, { user, time }) => ({
      post_id: postId,
      author_id: user,
      channel_id: channelId,
      authority,
      by_id: by,
      reason: reason || null,
      decision_id: decisionId,
      removed_at: time,
    }),
  },
  unless: wasDeleted('new.channel_id'),
  removedBy: { PostRemoved: matchPost, PostRestored: matchPost, PostDeleted: matchPost },
  onAccountDeletion: { deleteBy: ['author_id', 'channel_id'] },
});
