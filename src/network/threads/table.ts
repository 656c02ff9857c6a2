import { table } from '../../projections/tables/table.ts';
import { isOpen } from '../posts/events.ts';

/** Which post answers which; the parent may be gone. */
export const replies = table({
  name: 'replies',
  columns: {
    post_id: 'uuid not null',
    parent_id: 'uuid not null',
    place: 'bigint not null',
  },
  key: ['post_id'],
  indexes: { replies_by_parent: '(parent_id, place)' },
  addedBy: {
    PostCreated: ({ postId, inReplyTo, details }) =>
      inReplyTo === undefined || !isOpen(details) ? [] : { post_id: postId, parent_id: inReplyTo.postId },
  },
  removedBy: { PostDeleted: ({ postId }) => ({ post_id: postId }) },
  appendedByReplay: true,
  countedIn: { 'posts.reply_count': 'parent_id' },
});
