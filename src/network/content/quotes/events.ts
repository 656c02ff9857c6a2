import { defineEvent, defineIdEvent, isId } from '../../../events/event-types.ts';
import type { PostId } from '../../model/post-id.ts';
import type { PostRow } from '../../model/post-row.ts';
import { isQuotePolicy, type QuotePolicy } from '../../model/quote-policy.ts';

/** Appended to the quoted author's stream. `postId` is the quoting post. */
export type QuoteRevoked = { readonly type: 'QuoteRevoked'; readonly postId: PostId };

export type QuotePolicyChanged = { readonly type: 'QuotePolicyChanged'; readonly postId: PostId; readonly policy: QuotePolicy };
type DefaultQuotePolicyChosen = { readonly type: 'DefaultQuotePolicyChosen'; readonly policy: QuotePolicy };

export const quoteEvents = {
  QuoteRevoked: defineIdEvent<QuoteRevoked>('QuoteRevoked', 'postId', 4),
  QuotePolicyChanged: defineEvent<QuotePolicyChanged, [PostId, QuotePolicy]>({
    version: 1,
    generation: 5,
    personal: [],
    redaction: { placeholder: true },
    toFields: ({ postId, policy }) => [postId, policy],
    fits: ([postId, policy, ...rest]) => isId(postId) && isQuotePolicy(policy) && rest.length === 0,
    fromFields: ([postId, policy]) => ({ type: 'QuotePolicyChanged', postId, policy }),
  }),
  DefaultQuotePolicyChosen: defineEvent<DefaultQuotePolicyChosen, [QuotePolicy]>({
    version: 1,
    generation: 5,
    personal: [],
    redaction: { placeholder: true },
    toFields: ({ policy }) => [policy],
    fits: (fields) => fields.length === 1 && isQuotePolicy(fields[0]),
    fromFields: ([policy]) => ({ type: 'DefaultQuotePolicyChosen', policy }),
  }),
};

/** Applies the event to a row in memory, with the same result as the projection. */
export function rowAfterPolicyChange({ quotePolicy: _policy, ...row }: PostRow, { policy }: Pick<QuotePolicyChanged, 'policy'>): PostRow {
  return policy === 'everybody' ? row : { ...row, quotePolicy: policy };
}
