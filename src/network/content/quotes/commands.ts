import { accept, parseString, reject, type EventHandlers, type CommandDefinition } from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';
import type { PostsState } from '../posts/commands.ts';
import { parsePostId, type PostId } from '../../model/post-id.ts';

interface QuotesState {
  revokedQuotes: IdSet | undefined;
}

/** The gateway has already checked that `postId` quotes `quotedId`. */
type RevokeQuote = { readonly type: 'RevokeQuote'; readonly postId: PostId; readonly quotedId: PostId };

const revokeQuote: CommandDefinition<RevokeQuote, QuotesState & PostsState, 'not-quoted'> = {
  type: 'RevokeQuote',
  rateLimit: 'unlimited',
  format: 6,
  parse(body) {
    const [postId, quotedId] = [parseString(body['postId'], parsePostId), parseString(body['quotedId'], parsePostId)];
    return postId && quotedId && { type: 'RevokeQuote', postId, quotedId };
  },
  fingerprintFields: ({ postId }) => [postId],
  conflictKey: ({ quotedId }) => quotedId,
  decide({ postId, quotedId }, state) {
    if (state.revokedQuotes?.has(postId) || state.deletedPosts?.has(quotedId)) return accept();
    return state.posts?.has(quotedId) ? accept({ type: 'QuoteRevoked', postId }) : reject('not-quoted');
  },
};

const handlers: EventHandlers<QuotesState> = { QuoteRevoked: (state, { postId }) => (state.revokedQuotes ??= new IdSet()).add(postId) };

export const quoteCommands = {
  initial: { revokedQuotes: undefined } as QuotesState,
  rejections: ['not-quoted'],
  commands: [revokeQuote],
  handlers,
} as const;
