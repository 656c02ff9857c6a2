import { readModelTable } from '../../../model/declarations/table.ts';

export const expiredPosts = readModelTable({
  name: 'expired_posts',
  columns: { id: 'uuid not null', place: 'bigint not null' },
  key: ['id'],
  addedBy: { PostExpired: ({ postId }) => ({ id: postId }) },
  appendedByReplay: true,
  onAccountDeletion: { keepBecause: 'it does not identify any user' },
});
