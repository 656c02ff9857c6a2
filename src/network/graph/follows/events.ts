import { defineEvent, type EventOf } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { withAddedField } from '../../../events/added-field.ts';
import { repeatEnding } from '../../model/declarations/withdrawal.ts';

export const followEvents = {
  /** A migrated follow has the time at which it began in the product, and notifies nobody. */
  UserFollowed: withAddedField(
    1,
    defineEvent('UserFollowed', {
      version: 2,
      generation: 6,
      fields: { followeeId: field.userId, originalTime: field.integer.optional() },
      affects: ['cache', 'timelines'],
      ifUndone: 'harmless',
      redaction: { placeholder: true },
    }),
  ),
  UserUnfollowed: defineEvent('UserUnfollowed', {
    generation: 1,
    fields: { followeeId: field.userId },
    affects: ['cache', 'timelines'],
    ifUndone: repeatEnding('ended follow', 'UserFollowed', 'followeeId'),
    ifLost: 'harmless',
    redaction: { placeholder: true },
  }),
};

export type UserFollowed = EventOf<typeof followEvents, 'UserFollowed'>;
