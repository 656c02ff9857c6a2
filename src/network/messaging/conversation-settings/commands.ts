import { accept, parseString, type CommandDefinition, type EventHandlers } from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';
import type { OperatorFlag } from '../../model/operator-flag.ts';
import { parseConversationId, parseMessageId, type ConversationId, type MessageId } from '../direct-messages/events.ts';

// The gateway checks that the user is a member of the conversation, and that the command changes something.

interface ConversationsState {
  /** The conversations that have an event, which a legacy row must not overwrite. */
  configuredConversations: IdSet | undefined;
}

type OfConversation = { readonly conversationId: ConversationId };

type ArchiveConversation = { readonly type: 'ArchiveConversation'; readonly messageId: MessageId } & OfConversation;
type UnarchiveConversation = { readonly type: 'UnarchiveConversation'; readonly messageId: MessageId } & OfConversation;
type AcceptConversation = { readonly type: 'AcceptConversation' } & OfConversation;

type MuteConversation = OfConversation & {
  readonly type: 'MuteConversation';
  readonly muted: boolean;
  /** An outdated archive marker to remove, so that muting does not hide a conversation that has had new messages since. */
  readonly unarchive: MessageId | null;
};

export type ConversationSettings = OfConversation & { readonly muted: boolean; readonly archivedUpTo: MessageId | null };
type MigrateConversation = { readonly type: 'MigrateConversation' } & ConversationSettings & Required<OperatorFlag>;

const parseMarker = (value: unknown) => (value === null ? null : parseString(value, parseMessageId));

const archiveConversation: CommandDefinition<ArchiveConversation, ConversationsState, never> = {
  type: 'ArchiveConversation',
  rateLimit: 'own-counter',
  format: 7,
  parse(body) {
    const conversationId = parseString(body['conversationId'], parseConversationId);
    const messageId = parseString(body['messageId'], parseMessageId);
    return conversationId && messageId && { type: 'ArchiveConversation', conversationId, messageId };
  },
  fingerprintFields: ({ conversationId, messageId }) => [conversationId, messageId],
  conflictKey: ({ conversationId }) => conversationId,
  decide: ({ conversationId, messageId }) => accept({ type: 'ConversationArchived', conversationId, messageId }),
};

const unarchiveConversation: CommandDefinition<UnarchiveConversation, ConversationsState, never> = {
  type: 'UnarchiveConversation',
  format: 7,
  parse(body) {
    const conversationId = parseString(body['conversationId'], parseConversationId);
    const messageId = parseString(body['messageId'], parseMessageId);
    return conversationId && messageId && { type: 'UnarchiveConversation', conversationId, messageId };
  },
  fingerprintFields: ({ conversationId, messageId }) => [conversationId, messageId],
  conflictKey: ({ conversationId }) => conversationId,
  decide: ({ conversationId, messageId }) => accept({ type: 'ConversationUnarchived', conversationId, messageId }),
};

const acceptConversation: CommandDefinition<AcceptConversation, ConversationsState, never> = {
  type: 'AcceptConversation',
  format: 7,
  parse(body) {
    const conversationId = parseString(body['conversationId'], parseConversationId);
    return conversationId && { type: 'AcceptConversation', conversationId };
  },
  fingerprintFields: ({ conversationId }) => [conversationId],
  conflictKey: ({ conversationId }) => conversationId,
  decide: ({ conversationId }) => accept({ type: 'ConversationAccepted', conversationId }),
};

const muteConversation: CommandDefinition<MuteConversation, ConversationsState, never> = {
  type: 'MuteConversation',
  rateLimit: 'own-counter',
  format: 7,
  parse({ muted, ...body }) {
    const conversationId = parseString(body['conversationId'], parseConversationId);
    const unarchive = parseMarker(body['unarchive']);
    if (!conversationId || typeof muted !== 'boolean' || unarchive === undefined) return undefined;
    return { type: 'MuteConversation', conversationId, muted, unarchive };
  },
  fingerprintFields: ({ conversationId, muted }) => [conversationId, muted],
  conflictKey: ({ conversationId }) => conversationId,
  decide: ({ conversationId, muted, unarchive }) =>
    accept(
      { type: muted ? 'ConversationMuted' : 'ConversationUnmuted', conversationId },
      ...(unarchive ? [{ type: 'ConversationUnarchived' as const, conversationId, messageId: unarchive }] : []),
    ),
};

const migrateConversation: CommandDefinition<MigrateConversation, ConversationsState, never> = {
  type: 'MigrateConversation',
  rateLimit: 'unlimited',
  format: 7,
  parse({ muted, ...body }) {
    const conversationId = parseString(body['conversationId'], parseConversationId);
    const archivedUpTo = parseMarker(body['archivedUpTo']);
    if (!conversationId || typeof muted !== 'boolean' || archivedUpTo === undefined) return undefined;
    return { type: 'MigrateConversation', conversationId, muted, archivedUpTo, byOperator: true };
  },
  fingerprintFields: ({ conversationId }) => [conversationId],
  conflictKey: ({ conversationId }) => conversationId,
  decide({ conversationId, muted, archivedUpTo }, state) {
    if (state.configuredConversations?.has(conversationId)) return accept();
    return accept(
      ...(muted ? [{ type: 'ConversationMuted' as const, conversationId }] : []),
      ...(archivedUpTo ? [{ type: 'ConversationArchived' as const, conversationId, messageId: archivedUpTo }] : []),
    );
  },
};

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
