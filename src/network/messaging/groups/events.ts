import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { parseConversationId } from '../direct-messages/events.ts';

const fields = { conversationId: field.id(parseConversationId) };

/** Whether a user who has left a group can be added again. The changes that other members see are messages (see `change.ts`). */
export const groupEvents = {
  GroupRejoinAllowed: defineEvent('GroupRejoinAllowed', {
    generation: 5,
    fields,
    affects: [],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),
  GroupRejoinForbidden: defineEvent('GroupRejoinForbidden', {
    generation: 5,
    fields,
    affects: [],
    ifUndone: { warn: 'privacy change' },
    redaction: { placeholder: true },
  }),
};
