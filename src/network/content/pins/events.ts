import type { PostId } from '../../model/post-id.ts';
import { defineIdEvent } from '../../../events/event-types.ts';

export type PostPinned = { readonly type: 'PostPinned'; readonly postId: PostId };
export type PostUnpinned = { readonly type: 'PostUnpinned'; readonly postId: PostId };

export const pinEvents = {
  PostPinned: defineIdEvent<PostPinned>('PostPinned', 'postId', 4),
  PostUnpinned: defineIdEvent<PostUnpinned>('PostUnpinned', 'postId', 4),
};
