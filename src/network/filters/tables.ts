import { table } from '../../projections/tables/table.ts';
import { rowsIfPostHas } from '../posts/events.ts';
import { patternOf, patternOfPost } from './patterns.ts';

const mutedWords = table({
  name: 'muted_words',
  columns: {
    user_id: 'uuid not null',
    pattern: 'text collate "C" not null',
    place: 'bigint not null',
    word: 'text not null',
    // Milliseconds since the epoch.
    until: 'bigint',
  },
  key: ['user_id', 'pattern'],
  indexes: { muted_words_by_end: '(until) where until is not null' },
  addedBy: { WordMuted: ({ word, until }, { user }) => ({ user_id: user, pattern: patternOf(word), word, until }) },
  removedBy: {
    WordMuted: ({ word }, { user }) => ({ user_id: user, pattern: patternOf(word) }),
    WordUnmuted: ({ word }, { user }) => ({ user_id: user, pattern: patternOf(word) }),
    AccountDeleted: (_, { user }) => ({ user_id: user }),
  },
});

/** Of posts that tell somebody, so that SQL leaves muted ones out of notifications and their count. A plain post has no row. */
const postPatterns = table({
  name: 'post_patterns',
  columns: { post_id: 'uuid not null', place: 'bigint not null', pattern: 'text collate "C" not null' },
  key: ['post_id'],
  addedBy: {
    PostCreated: rowsIfPostHas(['parent', 'talk', 'quote', 'mention'], ({ postId, text, details }) => ({
      post_id: postId,
      pattern: patternOfPost({ ...details, text }),
    })),
    PostEdited: ({ postId, text, details }) => ({ post_id: postId, pattern: patternOfPost({ ...details, text }) }),
  },
  removedBy: { PostEdited: ({ postId }) => ({ post_id: postId }), PostDeleted: ({ postId }) => ({ post_id: postId }) },
  appendedByReplay: true,
});

export const filterTables = [mutedWords, postPatterns];
