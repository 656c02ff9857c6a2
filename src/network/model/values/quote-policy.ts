/** Who can quote a post, besides its author. */
export type QuotePolicy = 'everybody' | QuoteRestriction;

/** Posts store their policy only if it is one of these. */
export type QuoteRestriction = 'followers' | 'nobody';

export const isQuoteRestriction = (value: unknown): value is QuoteRestriction => value === 'followers' || value === 'nobody';

export const isQuotePolicy = (value: unknown): value is QuotePolicy => value === 'everybody' || isQuoteRestriction(value);
