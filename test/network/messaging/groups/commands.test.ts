import { expect, test } from 'vitest';
import {
  conversationIdOf,
  messageEvents,
  successorIdOf,
  type ConversationId,
  type MessageId,
} from '../../../../src/network/messaging/direct-messages/events.ts';
import { ann, annRegistered, bob, given, post1 } from '../../../support/given.ts';

const [conversationId, messageId] = [conversationIdOf([ann, bob]), post1 as string as MessageId];
const line = { type: 'MessageSent', messageId, conversationId, to: [bob], text: '', change: { kind: 'leave' } } as const;
const leave = { ...line, type: 'ChangeGroup', standing: 'answered' } as const;

test('leaving also archives the group', () => {
  given(annRegistered).when(leave).isAcceptedWith(line, { type: 'ConversationArchived', conversationId, messageId });
});

test('rejects a change that the gateway has refused', () => {
  given(annRegistered)
    .when({ ...leave, standing: 'closed' })
    .isRejectedWith('conversation-closed');
});

test('a name can be deleted, but a change of members cannot', () => {
  const remove = { type: 'DeleteMessage', messageId } as const;
  given(annRegistered, { ...line, text: 'Lunch', change: { kind: 'rename' } })
    .when(remove)
    .isAcceptedWith({ type: 'MessageDeleted', messageId });
  given(annRegistered, line).when(remove).isRejectedWith('message-not-found');
});

test('the stored form of a change, and the id of the next group, never change', () => {
  const change = { kind: 'add', userIds: [bob], revision: 1 } as const;
  expect(messageEvents.MessageSent.toFields({ ...line, change })).toEqual([messageId, [bob], '', { conversationId, change }]);
  expect(successorIdOf('9b2f6c1e-40d7-83a5-1c6e-7f0a2b3c4d5e' as ConversationId)).toBe('fa6121ce-2d28-46c2-9349-806b87ba604e');
});
