import { readModelTable } from '../../model/declarations/table.ts';

/** The posts that users have pinned to their profiles. */
export const pins = readModelTable({
  name: 'pins',
  columns: { user_id: 'uuid not null', post_id: 'uuid not null', place: 'bigint not null' },
  key: ['user_id', 'post_id'],
  addedBy: { PostPinned: ({ postId }, { user }) => ({ user_id: user, post_id: postId }) },
  removedBy: {
    PostUnpinned: ({ postId }, { user }) => ({ user_id: user, post_id: postId }),
    PostDeleted: ({ postId }, { user }) => ({ user_id: user, post_id: postId }),
  },
  onPostRemoval: 'delete',
  onAccountDeletion: 'in-batches',
});
