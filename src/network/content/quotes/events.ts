import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { isQuotePolicy, type QuotePolicy } from '../../model/values/quote-policy.ts';
import { keepRestriction } from '../../model/declarations/undo-rule.ts';
import { repeatForPost } from '../../model/declarations/withdrawal.ts';

const keepStricterDefault = keepRestriction('privacy setting', {
  types: ['DefaultQuotePolicyChosen'],
  strictness: (event) => ['followers', 'nobody'].indexOf(String(event?.['policy'])),
});

export const quoteEvents = {
  /** Appended to the quoted author's stream. `postId` is the quoting post. */
  QuoteRevoked: defineEvent('QuoteRevoked', {
    generation: 4,
    fields: { postId: field.id(parsePostId) },
    affects: ['cache', 'subscriptions'],
    ifUndone: repeatForPost('revoked quote'),
    ifLost: 'precaution',
  }),
  /** Appended to the stream of a remote user who quotes another. The quote is not shown until `QuoteApproved`. */
  QuoteHeld: defineEvent('QuoteHeld', {
    generation: 6,
    fields: { postId: field.id(parsePostId) },
    affects: ['cache', 'subscriptions'],
    ifUndone: repeatForPost(),
    ifLost: 'precaution',
  }),
  /** Appended to the quoted author's stream. `postId` is the quoting post, and `authorId` is its author. */
  QuoteApproved: defineEvent('QuoteApproved', {
    generation: 6,
    fields: { postId: field.id(parsePostId), authorId: field.userId, quotedId: field.id(parsePostId) },
    affects: ['cache', 'subscriptions'],
    ifUndone: 'harmless',
  }),
  QuotePolicyChanged: defineEvent('QuotePolicyChanged', {
    generation: 5,
    fields: { postId: field.id(parsePostId), policy: field.matching(isQuotePolicy) },
    affects: ['cache', 'timelines'],
    ifUndone: repeatForPost('quote rule'),
    ifLost: {
      recreate: [
        `select a.author_id as owner, id as "postId", coalesce(a.quote_policy, 'everybody') as policy
          from live.posts a join rebuilt.posts b using (id) where a.quote_policy is distinct from b.quote_policy`,
      ],
    },
    redaction: { placeholder: true },
  }),
  DefaultQuotePolicyChosen: defineEvent('DefaultQuotePolicyChosen', {
    generation: 5,
    fields: { policy: field.matching(isQuotePolicy) },
    affects: [],
    ifUndone: keepStricterDefault,
    ifLost: 'precaution',
    redaction: { placeholder: true },
  }),
};

/** Applies the event to a row in memory, with the same result as the projection. */
export function rowAfterPolicyChange({ quotePolicy: _policy, ...row }: PostRow, { policy }: { readonly policy: QuotePolicy }): PostRow {
  return policy === 'everybody' ? row : { ...row, quotePolicy: policy };
}
