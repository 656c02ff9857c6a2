import { defineEvent, isId } from '../../../events/event-types.ts';

export type TrendKind = 'hashtag' | 'post';

export interface Trend {
  readonly kind: TrendKind;
  /** A hashtag without "#", or the id of a post. */
  readonly name: string;
}

/** Stored in the stream of the staff member. It stays in effect if they lose their role or delete their account. */
export type TrendModerated = { readonly type: 'TrendModerated'; readonly removed: boolean } & Trend;

export const isTrendKind = (kind: unknown): kind is TrendKind => kind === 'hashtag' || kind === 'post';

export const trendEvents = {
  TrendModerated: defineEvent<TrendModerated, [TrendKind, string, boolean]>({
    version: 1,
    generation: 5,
    personal: ['name'],
    redaction: { keepBecause: 'the hashtag must stay out of the trends, and the moderation log names it' },
    toFields: ({ kind, name, removed }) => [kind, name, removed],
    fits: ([kind, name, removed, ...rest]) => isTrendKind(kind) && isId(name) && typeof removed === 'boolean' && rest.length === 0,
    fromFields: ([kind, name, removed]) => ({ type: 'TrendModerated', kind, name, removed }),
  }),
};
