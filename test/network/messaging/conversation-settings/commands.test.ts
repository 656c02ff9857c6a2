import { test } from 'vitest';
import { conversationIdOf, parseMessageId } from '../../../../src/network/messaging/direct-messages/events.ts';
import { ann, annRegistered, bob, given, post1 } from '../../../support/given.ts';

const [conversationId, messageId] = [conversationIdOf([ann, bob]), parseMessageId(post1)!];
const muted = { type: 'ConversationMuted', conversationId } as const;
const archived = { type: 'ConversationArchived', conversationId, messageId } as const;
const migrate = { type: 'MigrateConversation', conversationId, muted: true, archivedUpTo: messageId, byOperator: true } as const;

test('ArchiveConversation records the last archived message', () => {
  given(annRegistered).when({ type: 'ArchiveConversation', conversationId, messageId }).isAcceptedWith(archived);
});

test('MuteConversation removes an outdated archive marker in the same commit', () => {
  given(annRegistered, archived)
    .when({ type: 'MuteConversation', conversationId, muted: true, unarchive: messageId })
    .isAcceptedWith(muted, { ...archived, type: 'ConversationUnarchived' });
});

test('MigrateConversation records both settings, unless the conversation has an event', () => {
  given(annRegistered).when(migrate).isAcceptedWith(muted, archived);
  given(annRegistered, muted, { type: 'ConversationUnmuted', conversationId }).when(migrate).isAcceptedWithNothingToRecord();
});
