import { defineEvent, defineIdEvent, isId } from '../../../events/event-types.ts';
import type { PostId } from '../../model/post-id.ts';
import type { UserId } from '../../../events/ids.ts';

// The log may contain reactions that change nothing, such as a second like of the same post. The read models ignore them.

export type PostLiked = { readonly type: 'PostLiked'; readonly postId: PostId; readonly authorId: UserId };
export type PostUnliked = { readonly type: 'PostUnliked'; readonly postId: PostId; readonly authorId: UserId };
export type PostReposted = { readonly type: 'PostReposted'; readonly postId: PostId; readonly authorId: UserId };
export type RepostUndone = { readonly type: 'RepostUndone'; readonly postId: PostId; readonly authorId: UserId };
export type PostBookmarked = { readonly type: 'PostBookmarked'; readonly postId: PostId };
export type BookmarkRemoved = { readonly type: 'BookmarkRemoved'; readonly postId: PostId };

export const reactionEvents = {
  PostLiked: defineReactionEvent<PostLiked>('PostLiked'),
  PostUnliked: defineReactionEvent<PostUnliked>('PostUnliked'),
  PostReposted: defineReactionEvent<PostReposted>('PostReposted'),
  RepostUndone: defineReactionEvent<RepostUndone>('RepostUndone'),
  PostBookmarked: defineIdEvent<PostBookmarked>('PostBookmarked', 'postId', 2, { placeholder: true }),
  BookmarkRemoved: defineIdEvent<BookmarkRemoved>('BookmarkRemoved', 'postId', 2, { placeholder: true }),
};

function defineReactionEvent<Event extends PostLiked | PostUnliked | PostReposted | RepostUndone>(type: Event['type']) {
  return defineEvent<Event, [PostId, UserId]>({
    version: 1,
    generation: 2,
    personal: [],
    redaction: { placeholder: true },
    toFields: ({ postId, authorId }) => [postId, authorId],
    fits: (fields) => fields.length === 2 && fields.every(isId),
    fromFields: ([postId, authorId]) => ({ type, postId, authorId }) as Event,
  });
}
