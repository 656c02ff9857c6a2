import { isQuoteRestriction, type QuotePolicy } from '../../network/model/values/quote-policy.ts';
import { invalid } from './transport/errors.ts';
import type { Params } from './transport/params.ts';

export const toMastodonQuotePolicy = (policy: QuotePolicy) => (policy === 'everybody' ? 'public' : policy);

/** @throws {MastodonError} */
export function parseQuotePolicy(params: Params, name = 'quote_approval_policy'): QuotePolicy | undefined {
  const policy = params.text(name);
  if (policy === undefined || isQuoteRestriction(policy)) return policy;
  if (policy === 'public') return 'everybody';
  throw invalid(`"${name}" must be public, followers or nobody.`);
}

/** A status's `quote_approval`. Quotes never wait for manual approval. */
export function toQuoteApproval(policy: QuotePolicy, canQuote: boolean) {
  return {
    automatic: policy === 'nobody' ? [] : [toMastodonQuotePolicy(policy)],
    manual: [],
    current_user: canQuote ? 'automatic' : 'denied',
  };
}
