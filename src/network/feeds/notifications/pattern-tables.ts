import { readModelTable } from '../../model/declarations/table.ts';
import { rowsIfPostHas } from '../../content/posts/parts.ts';
import type { PostContent } from '../../content/posts/events.ts';
import { postPattern } from '../../graph/filters/patterns.ts';

/** The normalized text of posts that can cause a notification, so that SQL can apply muted words to notification lists and counts. */
export const postPatterns = readModelTable({
  name: 'post_patterns',
  columns: { post_id: 'uuid not null', place: 'bigint not null', pattern: 'text collate "C" not null' },
  key: ['post_id'],
  addedBy: {
    PostCreated: rowsIfPostHas(['parent', 'addressees', 'quote', 'mention', 'poll'], ({ postId, text, details }) => ({
      post_id: postId,
      pattern: postPattern({ ...details, text, poll: undefined }),
    })),
    PostEdited: ({ postId, text, details }) => ({ post_id: postId, pattern: postPattern({ ...details, text, poll: undefined }) }),
  },
  removedBy: { PostEdited: ({ postId }) => ({ post_id: postId }), PostDeleted: ({ postId }) => ({ post_id: postId }) },
  appendedByReplay: true,
  onAccountDeletion: 'in-batches',
});

const toPollPatternRow = ({ postId, details }: PostContent) =>
  details?.poll ? { post_id: postId, pattern: postPattern({ text: '', poll: details.poll }) } : [];

/** Poll options have their own row, because an edit repeats them only if it changes them. */
export const pollPatterns = readModelTable({
  name: 'poll_patterns',
  columns: { post_id: 'uuid not null', place: 'bigint not null', pattern: 'text collate "C" not null' },
  key: ['post_id'],
  addedBy: { PostCreated: toPollPatternRow },
  changedBy: { PostEdited: toPollPatternRow },
  removedBy: { PostDeleted: ({ postId }) => ({ post_id: postId }) },
  onAccountDeletion: 'in-batches',
});
