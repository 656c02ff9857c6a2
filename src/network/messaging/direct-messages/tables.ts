import type { UserId } from '../../../events/ids.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';
import { hadLeft, isVoid } from '../groups/tables.ts';
import { conversationOf, type ConversationId, type MessageSent } from './events.ts';
import { isQuietChange, subjectsOf } from '../groups/change.ts';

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

/** SQL conditions, each of which keeps a message from a user whom it addresses. `row` has its `conversation`, `sender` and `place`. */
export const deliveryObstacles = (schema: string, user: string, row: string, messageId: string): string[] => [
  wasSuspended(schema, user, `${row}.place`),
  ...[`${user}, ${row}.sender`, `${row}.sender, ${user}`].map(
    (pair) => `exists (select from ${schema}.block_spans span
      where (blocker, blocked) = (${pair}) and span.place < ${row}.place and (ended is null or ended > ${row}.place))`,
  ),
  `(${user} <> ${row}.sender and ${hadLeft(schema, `${row}.conversation`, user, `${row}.place`)})`,
  isVoid(schema, messageId),
];

/** One row for each user whom a conversation has ever addressed. `people` are its members at that time. `joinMembership` has the current ones. */
const conversations = readModelTable({
  name: 'conversations',
  columns: { user_id: 'uuid not null', id: 'uuid not null', place: 'bigint not null', people: 'text[] not null' },
  key: ['user_id', 'id'],
  indexes: { conversations_by_id: '(id)' },
  addedBy: { MessageSent: (message, { user }) => rowPerMember(message, user, (id) => ({ id, people: [user, ...message.to].join(' ') })) },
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
    // The kind of a `GroupChange`, and the users it added or removed.
    change: 'text',
    subjects: 'text[]',
    // JSON.
    remote: 'text',
  },
  key: ['id'],
  uniqueIndexes: { messages_by_place: '(place)' },
  indexes: { messages_by_sender: '(sender, place)' },
  addedBy: {
    MessageSent: (
      { messageId: id, text, media = [], contentWarning = null, sensitive = false, inReplyTo = null, change, remote },
      { user, time },
    ) => ({
      id,
      sender: user,
      sent_at: time,
      text,
      media: JSON.stringify(media),
      content_warning: contentWarning,
      sensitive,
      in_reply_to: inReplyTo,
      remote: remote ? JSON.stringify(remote) : null,
      change: change?.kind ?? null,
      subjects: (change && subjectsOf(change).join(' ')) || null,
    }),
  },
  removedBy: {
    MessageDeleted: ({ messageId }) => ({ id: messageId }),
  },
  appendedByReplay: true,
  onAccountDeletion: { deleteBy: ['sender'] },
});

/** The readers of each message: its sender, and the users it addresses, unless one of the `deliveryObstacles` applies. */
const deliveries = readModelTable({
  name: 'deliveries',
  columns: {
    message_id: 'uuid not null',
    user_id: 'uuid not null',
    place: 'bigint not null',
    conversation: 'uuid not null',
    sender: 'uuid not null',
    // The inbox ignores quiet changes. Otherwise, a friend who leaves a spammer's group would turn it from a request into a conversation.
    is_quiet: 'boolean not null',
  },
  key: ['message_id', 'user_id'],
  indexes: {
    deliveries_to: '(user_id, conversation, place)',
    deliveries_from: '(sender, user_id, conversation, place)',
    // The predicate is always true. It keeps queries for a single conversation from choosing this index.
    deliveries_by_place: '(user_id, place) where place > 0',
  },
  addedBy: {
    MessageSent: (message, { user }) =>
      rowPerMember(message, user, (conversation) => ({
        message_id: message.messageId,
        conversation,
        sender: user,
        is_quiet: isQuietChange(message.change),
      })),
  },
  unless: [wasDeleted('new.user_id'), ...deliveryObstacles('schema', 'new.user_id', 'new', 'new.message_id')],
  removedBy: {
    MessageDeleted: ({ messageId }) => ({ message_id: messageId }),
  },
  appendedByReplay: true,
  onAccountDeletion: { deleteBy: ['user_id', 'sender'] },
});

/** The log position of every message, so that deleting one does not destroy evidence. It stores no text. */
const sentMessages = readModelTable({
  name: 'sent_messages',
  columns: {
    id: 'uuid not null',
    place: 'bigint not null',
    conversation: 'uuid not null',
    sender: 'uuid not null',
    // The sender and the users it addresses. Null in a one-to-one conversation.
    people: 'text[]',
    removed: 'bigint',
  },
  key: ['id'],
  indexes: { sent_messages_by: '(sender)', sent_messages_removed: '(conversation, removed, place) where removed is not null' },
  addedBy: {
    MessageSent: (message, { user }) => ({
      id: message.messageId,
      conversation: conversationOf(message, user),
      sender: user,
      people: message.conversationId || message.to.length > 1 ? [user, ...message.to].join(' ') : null,
      removed: null,
    }),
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

function rowPerMember<Row>(message: MessageSent, sender: UserId, toRow: (id: ConversationId) => Row) {
  const row = toRow(conversationOf(message, sender));
  return [sender, ...message.to].map((member) => ({ ...row, user_id: member }));
}
