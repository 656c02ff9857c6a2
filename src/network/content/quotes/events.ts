import { defineIdEvent } from '../../../events/event-types.ts';
import type { PostId } from '../../model/post-id.ts';

/** Appended to the quoted author's stream. `postId` is the quoting post. */
export type QuoteRevoked = { readonly type: 'QuoteRevoked'; readonly postId: PostId };

export const quoteEvents = { QuoteRevoked: defineIdEvent<QuoteRevoked>('QuoteRevoked', 'postId', 4) };
