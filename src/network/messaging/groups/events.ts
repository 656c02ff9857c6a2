import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { parseConversationId } from '../direct-messages/events.ts';
import { removedRows } from '../../model/declarations/loss-rule.ts';
import { keepRestriction } from '../../model/declarations/undo-rule.ts';

const fields = { conversationId: field.id(parseConversationId) };

const keepForbidden = keepRestriction('privacy setting', {
  types: ['GroupRejoinAllowed', 'GroupRejoinForbidden'],
  per: 'conversationId',
  strictness: (event) => Number(event?.type !== 'GroupRejoinAllowed'),
});

/** Whether a user who has left a group can be added again. The changes that other members see are messages (see `change.ts`). */
export const groupEvents = {
  GroupRejoinAllowed: defineEvent('GroupRejoinAllowed', {
    generation: 5,
    fields,
    affects: [],
    ifUndone: keepForbidden,
    ifLost: 'harmless',
    redaction: { placeholder: true },
  }),
  GroupRejoinForbidden: defineEvent('GroupRejoinForbidden', {
    generation: 5,
    fields,
    affects: [],
    ifUndone: keepForbidden,
    ifLost: { recreate: [removedRows('rejoin_permissions', 'user_id as owner, conversation as "conversationId"')] },
    redaction: { placeholder: true },
  }),
};
