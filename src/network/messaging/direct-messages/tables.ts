import type { UserId } from '../../../events/ids.ts';
import { readModelTable } from '../../model/table.ts';
import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';
import { conversationIdOf } from './events.ts';
import type { ConversationId } from './events.ts';

/** The log positions at which each block started and ended. This makes message delivery independent of how the log is batched. */
const blockSpans = readModelTable({
  name: 'block_spans',
  columns: { blocker: 'uuid not null', blocked: 'uuid not null', place: 'bigint not null', ended: 'bigint' },
  key: ['blocker', 'blocked', 'place'],
  indexes: { block_spans_of: '(blocked)' },
  addedBy: { UserBlocked: ({ blockedId }, { user }) => ({ blocker: user, blocked: blockedId, ended: null }) },
  removedBy: {
    UserUnblocked: ({ blockedId }, { user }) => ({ blocker: user, blocked: blockedId }),
    // Without this, the end would depend on whether a later unblock is applied before or after the account's cleanup.
    AccountDeleted: (_, { user }) => [{ blocker: user }, { blocked: user }],
  },
  keepsRemovedIn: 'ended',
  onAccountDeletion: 'by-feature',
});

/** When each account was suspended. The other members of a conversation cannot see it during that time, so it receives no messages. */
const suspensionSpans = readModelTable({
  name: 'suspension_spans',
  columns: { user_id: 'uuid not null', place: 'bigint not null', ended: 'bigint' },
  key: ['user_id', 'place'],
  addedBy: { AccountSuspended: (_, { user }) => ({ user_id: user, ended: null }) },
  removedBy: { AccountRestored: (_, { user }) => ({ user_id: user }) },
  keepsRemovedIn: 'ended',
  onAccountDeletion: { keepBecause: 'a replay must deliver the same messages' },
});

/** SQL condition: the user was suspended at the given log position. */
export const wasSuspended = (schema: string, user: string, place: string): string => `exists (select from ${schema}.suspension_spans span
  where span.user_id = ${user} and span.place < ${place} and (span.ended is null or span.ended > ${place}))`;

/** One row for each member of each conversation. */
const conversations = readModelTable({
  name: 'conversations',
  columns: { user_id: 'uuid not null', id: 'uuid not null', place: 'bigint not null', people: 'text[] not null' },
  key: ['user_id', 'id'],
  indexes: { conversations_by_id: '(id)' },
  addedBy: { MessageSent: ({ to }, { user }) => rowPerMember([user, ...to], (id) => ({ id, people: [user, ...to].join(' ') })) },
  unless: wasDeleted('new.user_id'),
  onAccountDeletion: { deleteBy: ['user_id'] },
});

/** Messages that have not been deleted. Read them through `deliveries`, which controls access. */
const messages = readModelTable({
  name: 'messages',
  columns: {
    id: 'uuid not null',
    place: 'bigint not null',
    sender: 'uuid not null',
    // Milliseconds since the epoch.
    sent_at: 'bigint not null',
    text: 'text not null',
    // As JSON.
    media: 'text not null',
    content_warning: 'text',
    sensitive: 'boolean not null',
    // A message or a post.
    in_reply_to: 'uuid',
  },
  key: ['id'],
  uniqueIndexes: { messages_by_place: '(place)' },
  indexes: { messages_by_sender: '(sender, place)' },
  addedBy: {
    MessageSent: ({ messageId: id, text, media = [], contentWarning = null, sensitive = false, inReplyTo = null }, { user, time }) => ({
      id,
      sender: user,
      sent_at: time,
      text,
      media: JSON.stringify(media),
      content_warning: contentWarning,
      sensitive,
      in_reply_to: inReplyTo,
    }),
  },
  removedBy: {
    MessageDeleted: ({ messageId }) => ({ id: messageId }),
  },
  appendedByReplay: true,
  onAccountDeletion: { deleteBy: ['sender'] },
});

/** The readers of each message: its sender, and the members who were neither suspended nor separated from the sender by a block when it was sent. */
const deliveries = readModelTable({
  name: 'deliveries',
  columns: {
    message_id: 'uuid not null',
    user_id: 'uuid not null',
    place: 'bigint not null',
    conversation: 'uuid not null',
    sender: 'uuid not null',
  },
  key: ['message_id', 'user_id'],
  indexes: {
    deliveries_to: '(user_id, conversation, place)',
    deliveries_from: '(sender, user_id, conversation, place)',
    // The predicate is always true. It keeps queries for a single conversation from choosing this index.
    deliveries_by_place: '(user_id, place) where place > 0',
  },
  addedBy: {
    MessageSent: ({ messageId, to }, { user }) =>
      rowPerMember([user, ...to], (conversation) => ({ message_id: messageId, conversation, sender: user })),
  },
  unless: [
    wasDeleted('new.user_id'),
    wasSuspended('schema', 'new.user_id', 'new.place'),
    ...['new.user_id, new.sender', 'new.sender, new.user_id'].map(
      (pair) => `exists (select from schema.block_spans span
        where (blocker, blocked) = (${pair}) and span.place < new.place and (ended is null or ended > new.place))`,
    ),
  ],
  removedBy: {
    MessageDeleted: ({ messageId }) => ({ message_id: messageId }),
  },
  appendedByReplay: true,
  onAccountDeletion: { deleteBy: ['user_id', 'sender'] },
});

/** The log position of every message, so that deleting one does not destroy evidence. It stores no text. */
const sentMessages = readModelTable({
  name: 'sent_messages',
  columns: { id: 'uuid not null', place: 'bigint not null', conversation: 'uuid not null', sender: 'uuid not null', removed: 'bigint' },
  key: ['id'],
  indexes: { sent_messages_by: '(sender)', sent_messages_removed: '(conversation, removed) where removed is not null' },
  addedBy: {
    MessageSent: ({ messageId: id, to }, { user }) => ({ id, conversation: conversationIdOf([user, ...to]), sender: user, removed: null }),
  },
  removedBy: { MessageDeleted: ({ messageId }) => ({ id: messageId }), AccountDeleted: (_, { user }) => ({ sender: user }) },
  keepsRemovedIn: 'removed',
  appendedByReplay: true,
  onAccountDeletion: { keepBecause: 'a report may need a deleted message' },
});

const messageLikes = readModelTable({
  name: 'message_likes',
  columns: { message_id: 'uuid not null', user_id: 'uuid not null', place: 'bigint not null', sender: 'uuid not null' },
  key: ['message_id', 'user_id'],
  indexes: { message_likes_by_user: '(user_id)', message_likes_by_sender: '(sender)' },
  addedBy: { MessageLiked: ({ messageId, senderId }, { user }) => ({ message_id: messageId, user_id: user, sender: senderId }) },
  unless: 'not exists (select from schema.messages where messages.id = new.message_id)',
  removedBy: {
    MessageUnliked: ({ messageId }, { user }) => ({ message_id: messageId, user_id: user }),
    MessageDeleted: ({ messageId }) => ({ message_id: messageId }),
  },
  onAccountDeletion: { deleteBy: ['user_id', 'sender'] },
});

export const messageTables = [blockSpans, suspensionSpans, conversations, messages, deliveries, sentMessages, messageLikes];

function rowPerMember<Row>(members: readonly UserId[], toRow: (id: ConversationId) => Row) {
  const row = toRow(conversationIdOf(members));
  return members.map((member) => ({ ...row, user_id: member }));
}
