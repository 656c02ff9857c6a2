import { eventAbout } from '../../../events/event-types.ts';
import type { PostId } from '../../model/post-id.ts';

/** In the stream of who is quoted. `postId`: of the post that quotes. */
export type QuoteRevoked = { readonly type: 'QuoteRevoked'; readonly postId: PostId };

export const quoteEvents = { QuoteRevoked: eventAbout<QuoteRevoked>('QuoteRevoked', 'postId', 4) };
