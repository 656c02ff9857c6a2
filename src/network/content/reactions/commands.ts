import type { UserEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { parsePostId, type PostId } from '../../model/values/post-id.ts';
import type { UserId } from '../../../events/ids.ts';
import { accept, defineCommand } from '../../../actors/decider.ts';
import { parseEmoji } from '../../../text/emoji.ts';

// Likes, reposts and bookmarks. No decision depends on them, so they are not part of the actor state: every command appends an event, and
// the read models ignore duplicates. The gateway has already looked up the post's author and checked the user's access.

export type ReactionType = 'LikePost' | 'UnlikePost' | 'Repost' | 'UndoRepost' | 'BookmarkPost' | 'RemoveBookmark';

// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the inferred return type uses it
function defineReactionCommand<const Type extends ReactionType>(
  type: Type,
  toEvent: (target: { readonly postId: PostId; readonly authorId: UserId }) => UserEvent,
) {
  return defineCommand(type, {
    format: 4,
    fields: { postId: field.id(parsePostId), authorId: field.userId },
    fingerprint: ['postId'],
    conflictKey: ({ postId }) => postId,
    decide: ({ postId, authorId }) => accept(toEvent({ postId, authorId })),
  });
}

const likePost = defineCommand('LikePost', {
  format: 4,
  requiredFormat: ({ emoji }) => (emoji === undefined ? undefined : 11),
  fields: {
    postId: field.id(parsePostId),
    authorId: field.userId,
    channelId: field.userId.optional(),
    emoji: field.id(parseEmoji).optional(),
  },
  fingerprint: ({ postId, emoji }) => (emoji === undefined ? [postId] : [postId, emoji]),
  conflictKey: ({ postId }) => postId,
  decide: ({ postId, authorId, channelId, emoji }) =>
    accept({ type: 'PostLiked', postId, authorId, ...(channelId && { channelId }), ...(emoji && { emoji }) }),
});

export const reactionCommands = {
  initial: {},
  rejections: [],
  commands: [
    likePost,
    defineReactionCommand('UnlikePost', (target) => ({ type: 'PostUnliked', ...target })),
    { ...defineReactionCommand('Repost', (target) => ({ type: 'PostReposted', ...target })), rateLimit: 'posts' },
    defineReactionCommand('UndoRepost', (target) => ({ type: 'RepostUndone', ...target })),
    defineReactionCommand('BookmarkPost', ({ postId }) => ({ type: 'PostBookmarked', postId })),
    defineReactionCommand('RemoveBookmark', ({ postId }) => ({ type: 'BookmarkRemoved', postId })),
  ],
  handlers: {},
} as const;
