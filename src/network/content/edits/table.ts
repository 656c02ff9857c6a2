import { readModelTable } from '../../model/declarations/table.ts';

/** The log position of each edit. The rows contain no text, and outlive a deleted post because a report may need its versions. */
export const postEdits = readModelTable({
  name: 'post_edits',
  columns: {
    post_id: 'uuid not null',
    place: 'bigint not null',
    // Milliseconds since the epoch.
    edited_at: 'bigint not null',
    is_correction: 'boolean not null',
  },
  key: ['place'],
  indexes: { post_edits_by_post: '(post_id, place)' },
  addedBy: {
    PostEdited: ({ postId, isCorrection = false }, { time }) => ({ post_id: postId, edited_at: time, is_correction: isCorrection }),
  },
  onAccountDeletion: { keepBecause: 'a report may need the versions of a deleted post' },
});
