import type { UserEvent } from '../../../events/event-types.ts';
import { parsePostId, type PostId } from '../../model/post-id.ts';
import { parseUserId, type UserId } from '../../../events/ids.ts';
import { accept, parseString, type CommandDefinition } from '../../../actors/decider.ts';

// Likes, reposts and bookmarks. No decision depends on them, so they are not part of the actor state: every command appends an event, and
// the read models ignore duplicates. The gateway has already looked up the post's author and checked that the user may see the post.

interface Reaction<Type extends string> {
  readonly type: Type;
  readonly postId: PostId;
  readonly authorId: UserId;
}
export type ReactionType = 'LikePost' | 'UnlikePost' | 'Repost' | 'UndoRepost' | 'BookmarkPost' | 'RemoveBookmark';

function defineReactionCommand<const Type extends ReactionType>(
  type: Type,
  toEvent: (target: { readonly postId: PostId; readonly authorId: UserId }) => UserEvent,
): CommandDefinition<Reaction<Type>, object, never> {
  return {
    type,
    format: 4,
    parse(body) {
      const postId = parseString(body['postId'], parsePostId);
      const authorId = parseString(body['authorId'], parseUserId);
      return postId && authorId && { type, postId, authorId };
    },
    fingerprintFields: ({ postId }) => [postId],
    conflictKey: ({ postId }) => postId,
    decide: ({ postId, authorId }) => accept(toEvent({ postId, authorId })),
  };
}

export const reactionCommands = {
  initial: {},
  rejections: [],
  commands: [
    defineReactionCommand('LikePost', (target) => ({ type: 'PostLiked', ...target })),
    defineReactionCommand('UnlikePost', (target) => ({ type: 'PostUnliked', ...target })),
    { ...defineReactionCommand('Repost', (target) => ({ type: 'PostReposted', ...target })), rateLimit: 'posts' },
    defineReactionCommand('UndoRepost', (target) => ({ type: 'RepostUndone', ...target })),
    defineReactionCommand('BookmarkPost', ({ postId }) => ({ type: 'PostBookmarked', postId })),
    defineReactionCommand('RemoveBookmark', ({ postId }) => ({ type: 'BookmarkRemoved', postId })),
  ],
  handlers: {},
} as const;
