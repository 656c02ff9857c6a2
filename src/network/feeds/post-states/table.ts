import { readModelTable } from '../../model/declarations/table.ts';

/** The post that a record refers to. A row outlives its record, because `RecordDeleted` does not name the post. */
export const recordPosts = readModelTable({
  name: 'record_posts',
  columns: { user_id: 'uuid not null', record_id: 'uuid not null', post_id: 'uuid not null', place: 'bigint not null' },
  key: ['user_id', 'record_id'],
  addedBy: { RecordCreated: ({ recordId, postId }, { user }) => (postId ? { user_id: user, record_id: recordId, post_id: postId } : []) },
  onAccountDeletion: { deleteBy: ['user_id'] },
});
