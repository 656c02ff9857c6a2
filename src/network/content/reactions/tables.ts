import { readModelTable } from '../../model/declarations/table.ts';
import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';
import { hasNoPost, hasPost } from '../../model/declarations/post-removal.ts';
import { heart } from '../../../text/emoji.ts';
import { ifFollowersOnly } from '../narrowing/events.ts';

// Reactions to existing posts. A reaction that is recorded after the post's deletion adds no row.
const columns = {
  user_id: 'uuid not null',
  post_id: 'uuid not null',
  place: 'bigint not null',
  // Milliseconds since the epoch.
  reacted_at: 'bigint not null',
} as const;
const isPostDeleted = hasNoPost(`posts.id = new.post_id and not ${wasDeleted('posts.author_id')}`);

const toEmojiColumn = (emoji = heart): string | null => (emoji === heart ? null : emoji);

/** An SQL expression on `likes`. PostgreSQL keeps the order of an index after `=`, but not after `is null`. */
export const emojiKey = `coalesce(emoji, '')`;

export const likes = readModelTable({
  name: 'likes',
  // `emoji` is null for a heart. Show it with `shownEmoji`.
  columns: { ...columns, emoji: 'text collate "C"' },
  key: ['user_id', 'post_id'],
  indexes: {
    likes_by_post: '(post_id, place)',
    likes_by_user: '(user_id, place)',
    likes_by_emoji: `(post_id, (${emojiKey}), place)`,
    emoji_likes_by_user: '(user_id, post_id) include (emoji) where emoji is not null',
  },
  addedBy: {
    PostLiked: ({ postId, originalTime, emoji }, { user, time }) => ({
      user_id: user,
      post_id: postId,
      reacted_at: originalTime ?? time,
      emoji: toEmojiColumn(emoji),
    }),
  },
  changedBy: { PostLiked: ({ postId, emoji }, { user }) => (emoji ? { user_id: user, post_id: postId, emoji: toEmojiColumn(emoji) } : []) },
  unless: isPostDeleted,
  removedBy: {
    PostUnliked: ({ postId }, { user }) => ({ user_id: user, post_id: postId }),
    PostDeleted: ({ postId }) => ({ post_id: postId }),
  },
  countedIn: { 'posts.like_count': 'post_id' },
  totaledIn: { table: 'reaction_totals', by: ['post_id', 'emoji'] },
  onAccountDeletion: 'in-batches',
});

/** How many of a post's likes have each emoji. The other likes are hearts. */
export const reactionTotals = readModelTable({
  name: 'reaction_totals',
  columns: { post_id: 'uuid not null', emoji: 'text collate "C" not null', total: 'bigint not null' },
  key: ['post_id', 'emoji'],
  addedBy: {},
  onAccountDeletion: 'in-batches',
});

/** An SQL expression on `reposts`. Unlike `reacted_at`, it rises with the position. */
export const repostCommittedAt = 'coalesce(migrated_at, reacted_at)';

/** Each repost is a separate timeline entry, unless it was migrated as history. */
export const reposts = readModelTable({
  name: 'reposts',
  columns: {
    ...columns,
    // The time of the commit, only for a migrated repost.
    migrated_at: 'bigint',
    in_timelines: 'boolean not null',
  },
  key: ['user_id', 'post_id'],
  uniqueIndexes: { reposts_by_place: '(place)' },
  indexes: {
    reposts_by_post: '(post_id, place)',
    reposts_by_user: '(user_id, place)',
    timeline_reposts_by_user: '(user_id, place) where in_timelines',
  },
  addedBy: {
    PostReposted: ({ postId, originalTime, history }, { user, time }) => ({
      user_id: user,
      post_id: postId,
      reacted_at: originalTime ?? time,
      migrated_at: originalTime === undefined ? null : time,
      in_timelines: !history,
    }),
  },
  // Timelines assume that a restricted post is never reposted.
  unless: [isPostDeleted, ...hasPost('posts.id = new.post_id and closed')],
  removedBy: {
    RepostUndone: ({ postId }, { user }) => ({ user_id: user, post_id: postId }),
    PostNarrowed: ifFollowersOnly((postId) => ({ post_id: postId })),
    PostDeleted: ({ postId }) => ({ post_id: postId }),
  },
  countedIn: { 'posts.repost_count': 'post_id' },
  onAccountDeletion: 'in-batches',
});

export const bookmarks = readModelTable({
  name: 'bookmarks',
  columns,
  key: ['user_id', 'post_id'],
  indexes: { bookmarks_of_post: '(post_id)', bookmarks_by_user: '(user_id, place)' },
  addedBy: { PostBookmarked: ({ postId }, { user, time }) => ({ user_id: user, post_id: postId, reacted_at: time }) },
  unless: isPostDeleted,
  removedBy: {
    BookmarkRemoved: ({ postId }, { user }) => ({ user_id: user, post_id: postId }),
    PostDeleted: ({ postId }) => ({ post_id: postId }),
  },
  onAccountDeletion: 'in-batches',
});
