import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { parseConversationId, parseMessageId } from '../direct-messages/events.ts';

const fields = { conversationId: field.id(parseConversationId) };

export const conversationEvents = {
  ConversationMuted: defineEvent('ConversationMuted', {
    generation: 5,
    fields,
    affects: [],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),
  ConversationUnmuted: defineEvent('ConversationUnmuted', {
    generation: 5,
    fields,
    affects: [],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),
  ConversationAccepted: defineEvent('ConversationAccepted', {
    generation: 5,
    fields,
    affects: [],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),
  /** `messageId` is the last archived message. Unlike a position, it stays valid when the log is copied to another kind of store. */
  ConversationArchived: defineEvent('ConversationArchived', {
    generation: 5,
    fields: { conversationId: field.id(parseConversationId), messageId: field.id(parseMessageId) },
    affects: [],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),
  /** Has no effect if the conversation has since been archived up to another message. */
  ConversationUnarchived: defineEvent('ConversationUnarchived', {
    generation: 5,
    fields: { conversationId: field.id(parseConversationId), messageId: field.id(parseMessageId) },
    affects: [],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),
};
