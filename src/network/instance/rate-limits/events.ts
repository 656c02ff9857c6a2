import { defineEvent } from '../../../events/event-types.ts';

/** An operator exempted the user from the hourly rate limits, or applied them again. */
type RateLimitExemptionSet = { readonly type: 'RateLimitExemptionSet'; readonly exempt: boolean };

export const rateEvents = {
  RateLimitExemptionSet: defineEvent<RateLimitExemptionSet, [boolean]>({
    version: 1,
    generation: 5,
    personal: [],
    toFields: ({ exempt }) => [exempt],
    fits: (fields) => fields.length === 1 && typeof fields[0] === 'boolean',
    fromFields: ([exempt]) => ({ type: 'RateLimitExemptionSet', exempt }),
  }),
};
