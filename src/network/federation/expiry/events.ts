import { defineIdEvent } from '../../../events/event-types.ts';
import type { PostId } from '../../model/post-id.ts';

/** Follows a `PostDeleted` that removed only this server's copy of a remote post, which may therefore be fetched again. */
export type PostExpired = { readonly type: 'PostExpired'; readonly postId: PostId };

export const expiryEvents = { PostExpired: defineIdEvent<PostExpired>('PostExpired', 'postId', 5) };
