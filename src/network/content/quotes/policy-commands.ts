import { accept, parseString, reject, type CommandDefinition, type EventHandlers } from '../../../actors/decider.ts';
import { parsePostId, type PostId } from '../../model/post-id.ts';
import { isQuotePolicy, isQuoteRestriction, type QuotePolicy } from '../../model/quote-policy.ts';
import type { PostsState, QuoteDefaultState } from '../posts/commands.ts';

type SetQuotePolicy = { readonly type: 'SetQuotePolicy'; readonly postId: PostId; readonly policy: QuotePolicy };
type SetDefaultQuotePolicy = { readonly type: 'SetDefaultQuotePolicy'; readonly policy: QuotePolicy };

const setQuotePolicy: CommandDefinition<SetQuotePolicy, PostsState, 'post-not-found'> = {
  type: 'SetQuotePolicy',
  format: 7,
  parse(body) {
    const [postId, policy] = [parseString(body['postId'], parsePostId), body['policy']];
    return postId && isQuotePolicy(policy) ? { type: 'SetQuotePolicy', postId, policy } : undefined;
  },
  fingerprintFields: ({ postId, policy }) => [postId, policy],
  conflictKey: ({ postId }) => postId,
  decide: ({ postId, policy }, { posts }) =>
    posts?.has(postId) ? accept({ type: 'QuotePolicyChanged', postId, policy }) : reject('post-not-found'),
};

const setDefaultQuotePolicy: CommandDefinition<SetDefaultQuotePolicy, QuoteDefaultState, never> = {
  type: 'SetDefaultQuotePolicy',
  format: 7,
  parse: ({ policy }) => (isQuotePolicy(policy) ? { type: 'SetDefaultQuotePolicy', policy } : undefined),
  fingerprintFields: ({ policy }) => [policy],
  conflictKey: () => undefined,
  decide: ({ policy }, { defaultQuotePolicy }) =>
    policy === (defaultQuotePolicy ?? 'everybody') ? accept() : accept({ type: 'DefaultQuotePolicyChosen', policy }),
};

const handlers: EventHandlers<QuoteDefaultState> = {
  DefaultQuotePolicyChosen: (state, { policy }) => (state.defaultQuotePolicy = isQuoteRestriction(policy) ? policy : null),
};

export const quotePolicyCommands = {
  initial: { defaultQuotePolicy: null } as QuoteDefaultState,
  rejections: ['post-not-found'],
  commands: [setQuotePolicy, setDefaultQuotePolicy],
  handlers,
} as const;
