import { defineEvent, defineIdEvent, isId } from '../../../events/event-types.ts';
import type { ConversationId, MessageId } from '../direct-messages/events.ts';

type SettingEvent<Type> = { readonly type: Type; readonly conversationId: ConversationId };

/** `messageId` is the last archived message. Unlike a position, it stays valid when the log is copied to another kind of store. */
type ArchiveEvent<Type> = SettingEvent<Type> & { readonly messageId: MessageId };

export const conversationEvents = {
  ConversationMuted: defineIdEvent<SettingEvent<'ConversationMuted'>>('ConversationMuted', 'conversationId', 5, { placeholder: true }),
  ConversationUnmuted: defineIdEvent<SettingEvent<'ConversationUnmuted'>>('ConversationUnmuted', 'conversationId', 5, {
    placeholder: true,
  }),
  ConversationAccepted: defineIdEvent<SettingEvent<'ConversationAccepted'>>('ConversationAccepted', 'conversationId', 5, {
    placeholder: true,
  }),
  ConversationArchived: defineArchiveEvent('ConversationArchived'),
  /** Has no effect if the conversation has since been archived up to another message. */
  ConversationUnarchived: defineArchiveEvent('ConversationUnarchived'),
};

function defineArchiveEvent<const Type extends string>(type: Type) {
  return defineEvent<ArchiveEvent<Type>, [ConversationId, MessageId]>({
    version: 1,
    generation: 5,
    personal: [],
    redaction: { placeholder: true },
    toFields: ({ conversationId, messageId }) => [conversationId, messageId],
    fits: (fields) => fields.length === 2 && fields.every(isId),
    fromFields: ([conversationId, messageId]) => ({ type, conversationId, messageId }),
  });
}
