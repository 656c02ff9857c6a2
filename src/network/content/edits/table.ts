import { readModelTable } from '../../model/table.ts';

/** Where the versions of posts stand in the log. It has no texts, and stays when a post goes: a report may need it. */
export const postEdits = readModelTable({
  name: 'post_edits',
  columns: {
    post_id: 'uuid not null',
    place: 'bigint not null',
    // Milliseconds since the epoch.
    edited_at: 'bigint not null',
  },
  key: ['place'],
  indexes: { post_edits_by_post: '(post_id, place)' },
  addedBy: { PostEdited: ({ postId }, { time }) => ({ post_id: postId, edited_at: time }) },
  onAccountDeletion: { keepBecause: 'a report may need the versions of a deleted post' },
});
