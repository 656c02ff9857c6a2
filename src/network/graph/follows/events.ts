import { defineEvent, type EventOf } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';

export const followEvents = {
  UserFollowed: defineEvent('UserFollowed', {
    generation: 1,
    fields: { followeeId: field.userId },
    affects: ['cache', 'timelines'],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),

  UserUnfollowed: defineEvent('UserUnfollowed', {
    generation: 1,
    fields: { followeeId: field.userId },
    affects: ['cache', 'timelines'],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),
};

export type UserFollowed = EventOf<typeof followEvents, 'UserFollowed'>;
