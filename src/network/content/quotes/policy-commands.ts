import { accept, defineCommand, reject, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { isQuotePolicy, isQuoteRestriction } from '../../model/values/quote-policy.ts';
import type { PostsState, QuoteDefaultState } from '../posts/commands.ts';

const setQuotePolicy = defineCommand('SetQuotePolicy', {
  format: 7,
  fields: { postId: field.id(parsePostId), policy: field.matching(isQuotePolicy) },
  fingerprint: ['postId', 'policy'],
  conflictKey: ({ postId }) => postId,
  decide: ({ postId, policy }, { posts }: PostsState) =>
    posts?.has(postId) ? accept({ type: 'QuotePolicyChanged', postId, policy }) : reject('post-not-found'),
});

const setDefaultQuotePolicy = defineCommand('SetDefaultQuotePolicy', {
  format: 7,
  fields: { policy: field.matching(isQuotePolicy) },
  fingerprint: ['policy'],
  decide: ({ policy }, { defaultQuotePolicy }: QuoteDefaultState) =>
    policy === (defaultQuotePolicy ?? 'everybody') ? accept() : accept({ type: 'DefaultQuotePolicyChosen', policy }),
});

const handlers: EventHandlers<QuoteDefaultState> = {
  DefaultQuotePolicyChosen: (state, { policy }) => (state.defaultQuotePolicy = isQuoteRestriction(policy) ? policy : null),
};

export const quotePolicyCommands = {
  initial: { defaultQuotePolicy: null } as QuoteDefaultState,
  rejections: ['post-not-found'],
  commands: [setQuotePolicy, setDefaultQuotePolicy],
  handlers,
} as const;
