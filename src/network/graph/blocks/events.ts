import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { keepMutes, keepShutOut } from './recovery.ts';
import { addedRows } from '../../model/declarations/loss-rule.ts';

export const blockEvents = {
  /**
   * A block also removes follows in both directions, and prevents new ones while it lasts. Blocks get no placeholder, because they explain
   * the other user's follows and messages.
   */
  UserBlocked: defineEvent('UserBlocked', {
    generation: 2,
    fields: { blockedId: field.userId },
    affects: ['cache', 'timelines'],
    ifUndone: keepShutOut,
    ifLost: { recreate: [addedRows('blocks', 'blocker as owner, blocked as "blockedId"')] },
  }),
  UserUnblocked: defineEvent('UserUnblocked', {
    generation: 2,
    fields: { blockedId: field.userId },
    affects: ['timelines'],
    ifUndone: keepShutOut,
    ifLost: 'harmless',
  }),
  UserMuted: defineEvent('UserMuted', {
    generation: 2,
    fields: { mutedId: field.userId },
    affects: ['timelines'],
    ifUndone: keepMutes,
    ifLost: { recreate: [addedRows('mutes', 'muter as owner, muted as "mutedId"')] },
    redaction: { placeholder: true },
  }),
  UserUnmuted: defineEvent('UserUnmuted', {
    generation: 2,
    fields: { mutedId: field.userId },
    affects: ['timelines'],
    ifUndone: keepMutes,
    ifLost: 'harmless',
    redaction: { placeholder: true },
  }),
  /**
   * Follows `UserMuted` in the same commit. `until` is in milliseconds since the epoch. The mute only ends when `UserUnmuted` is recorded.
   */
  MuteTimed: defineEvent('MuteTimed', {
    generation: 4,
    fields: { mutedId: field.userId, until: field.integer },
    affects: [],
    ifUndone: keepMutes,
    ifLost: 'harmless',
    redaction: { placeholder: true },
  }),
};
