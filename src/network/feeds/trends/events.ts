import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { repeat } from '../../model/declarations/withdrawal.ts';

export type TrendKind = 'hashtag' | 'post';

export interface Trend {
  readonly kind: TrendKind;
  /** A hashtag without "#", or the id of a post. */
  readonly name: string;
}

export const isTrendKind = (kind: unknown): kind is TrendKind => kind === 'hashtag' || kind === 'post';

export const trendEvents = {
  /** Stored in the stream of the staff member. It stays in effect if they lose their role or delete their account. */
  TrendModerated: defineEvent('TrendModerated', {
    generation: 5,
    fields: { kind: field.matching(isTrendKind), name: field.nonEmptyText.personal(), removed: field.boolean },
    affects: [],
    ifUndone: repeat('trend decision', ({ name }, { isLost }) => !isLost(name)),
    ifLost: 'precaution',
    redaction: { keepBecause: 'the hashtag must stay out of the trends, and the moderation log names it' },
  }),
};
