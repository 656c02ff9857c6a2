import { accept, defineCommand, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { operatorOnly } from '../../model/values/operator-flag.ts';
import { parseConversationId, parseMessageId, type ConversationId, type MessageId } from '../direct-messages/events.ts';

// The gateway checks that the user is a member of the conversation, and that the command changes something.

interface ConversationsState {
  /** The conversations that have an event, which an unrecorded row must not overwrite. */
  configuredConversations: IdSet | undefined;
}

type OfConversation = { readonly conversationId: ConversationId };

export type ConversationSettings = OfConversation & { readonly muted: boolean; readonly archivedUpTo: MessageId | null };

const archiveConversation = defineCommand('ArchiveConversation', {
  rateLimit: 'own-counter',
  format: 7,
  fields: { conversationId: field.id(parseConversationId), messageId: field.id(parseMessageId) },
  fingerprint: ['conversationId', 'messageId'],
  conflictKey: ({ conversationId }) => conversationId,
  decide: ({ conversationId, messageId }) => accept({ type: 'ConversationArchived', conversationId, messageId }),
});

const unarchiveConversation = defineCommand('UnarchiveConversation', {
  format: 7,
  fields: { conversationId: field.id(parseConversationId), messageId: field.id(parseMessageId) },
  fingerprint: ['conversationId', 'messageId'],
  conflictKey: ({ conversationId }) => conversationId,
  decide: ({ conversationId, messageId }) => accept({ type: 'ConversationUnarchived', conversationId, messageId }),
});

const acceptConversation = defineCommand('AcceptConversation', {
  format: 7,
  fields: { conversationId: field.id(parseConversationId) },
  fingerprint: ['conversationId'],
  conflictKey: ({ conversationId }) => conversationId,
  decide: ({ conversationId }) => accept({ type: 'ConversationAccepted', conversationId }),
});

const muteConversation = defineCommand('MuteConversation', {
  rateLimit: 'own-counter',
  format: 7,
  fields: {
    conversationId: field.id(parseConversationId),
    muted: field.boolean,
    /** An outdated archive marker to remove, so that muting does not hide a conversation that has had new messages since. */
    unarchive: field.id(parseMessageId).orNull(),
  },
  fingerprint: ['conversationId', 'muted'],
  conflictKey: ({ conversationId }) => conversationId,
  decide: ({ conversationId, muted, unarchive }) =>
    accept(
      { type: muted ? 'ConversationMuted' : 'ConversationUnmuted', conversationId },
      ...(unarchive ? [{ type: 'ConversationUnarchived' as const, conversationId, messageId: unarchive }] : []),
    ),
});

const migrateConversation = defineCommand('MigrateConversation', {
  rateLimit: 'unlimited',
  format: 7,
  fields: {
    conversationId: field.id(parseConversationId),
    muted: field.boolean,
    archivedUpTo: field.id(parseMessageId).orNull(),
    byOperator: operatorOnly,
  },
  fingerprint: ['conversationId'],
  conflictKey: ({ conversationId }) => conversationId,
  decide({ conversationId, muted, archivedUpTo }, state: ConversationsState) {
    if (state.configuredConversations?.has(conversationId)) return accept();
    return accept(
      ...(muted ? [{ type: 'ConversationMuted' as const, conversationId }] : []),
      ...(archivedUpTo ? [{ type: 'ConversationArchived' as const, conversationId, messageId: archivedUpTo }] : []),
    );
  },
});

function remember(state: ConversationsState, { conversationId }: OfConversation): void {
  (state.configuredConversations ??= new IdSet()).add(conversationId);
}

const handlers: EventHandlers<ConversationsState> = {
  ConversationMuted: remember,
  ConversationUnmuted: remember,
  ConversationArchived: remember,
};

export const conversationCommands = {
  initial: { configuredConversations: undefined } as ConversationsState,
  rejections: [],
  commands: [archiveConversation, unarchiveConversation, acceptConversation, muteConversation, migrateConversation],
  handlers,
} as const;
