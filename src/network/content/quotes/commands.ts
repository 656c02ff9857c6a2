import { accept, defineCommand, reject, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { IdSet } from '../../../actors/id-set.ts';
import type { PostsState } from '../posts/commands.ts';
import { parsePostId } from '../../model/values/post-id.ts';

interface QuotesState {
  revokedQuotes: IdSet | undefined;
}

/** The gateway has already checked that `postId` quotes `quotedId`. */
const revokeQuote = defineCommand('RevokeQuote', {
  rateLimit: 'unlimited',
  format: 6,
  fields: { postId: field.id(parsePostId), quotedId: field.id(parsePostId) },
  fingerprint: ['postId'],
  conflictKey: ({ quotedId }) => quotedId,
  decide({ postId, quotedId }, state: QuotesState & PostsState) {
    if (state.revokedQuotes?.has(postId)) return accept();
    if (state.posts?.has(quotedId) || state.removedPosts?.has(quotedId)) return accept({ type: 'QuoteRevoked', postId });
    return state.deletedPosts?.has(quotedId) ? accept() : reject('not-quoted');
  },
});

const holdQuote = defineCommand('HoldQuote', {
  format: 8,
  fields: { postId: field.id(parsePostId) },
  fingerprint: ['postId'],
  conflictKey: ({ postId }) => postId,
  decide: ({ postId }, { posts }: PostsState) => (posts?.has(postId) ? accept({ type: 'QuoteHeld', postId }) : accept()),
});

/** A revocation is final, even if the approval arrives later. */
const approveQuote = defineCommand('ApproveQuote', {
  rateLimit: 'unlimited',
  format: 8,
  fields: { postId: field.id(parsePostId), authorId: field.userId, quotedId: field.id(parsePostId) },
  fingerprint: ['postId'],
  conflictKey: ({ quotedId }) => quotedId,
  decide: ({ postId, authorId, quotedId }, { posts, revokedQuotes }: QuotesState & PostsState) =>
    posts?.has(quotedId) && !revokedQuotes?.has(postId) ? accept({ type: 'QuoteApproved', postId, authorId, quotedId }) : accept(),
});

const handlers: EventHandlers<QuotesState> = { QuoteRevoked: (state, { postId }) => (state.revokedQuotes ??= new IdSet()).add(postId) };

export const quoteCommands = {
  initial: { revokedQuotes: undefined } as QuotesState,
  rejections: ['not-quoted'],
  commands: [revokeQuote, holdQuote, approveQuote],
  handlers,
} as const;
