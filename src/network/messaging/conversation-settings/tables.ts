import { readModelTable } from '../../model/declarations/table.ts';

export const mutedConversations = readModelTable({
  name: 'muted_conversations',
  columns: { user_id: 'uuid not null', conversation: 'uuid not null', place: 'bigint not null' },
  key: ['user_id', 'conversation'],
  addedBy: { ConversationMuted: ({ conversationId }, { user }) => ({ user_id: user, conversation: conversationId }) },
  removedBy: { ConversationUnmuted: ({ conversationId }, { user }) => ({ user_id: user, conversation: conversationId }) },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

/** `sent_messages` has the position of the last archived message, even after it has been deleted. */
export const archivedConversations = readModelTable({
  name: 'archived_conversations',
  columns: { user_id: 'uuid not null', conversation: 'uuid not null', place: 'bigint not null', message_id: 'uuid not null' },
  key: ['user_id', 'conversation'],
  addedBy: {
    ConversationArchived: ({ conversationId, messageId }, { user }) => ({
      user_id: user,
      conversation: conversationId,
      message_id: messageId,
    }),
  },
  removedBy: {
    ConversationArchived: ({ conversationId }, { user }) => ({ user_id: user, conversation: conversationId }),
    ConversationUnarchived: ({ conversationId, messageId }, { user }) => ({
      user_id: user,
      conversation: conversationId,
      message_id: messageId,
    }),
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

/** Message requests that the user has accepted without replying. */
export const acceptedConversations = readModelTable({
  name: 'accepted_conversations',
  columns: { user_id: 'uuid not null', conversation: 'uuid not null', place: 'bigint not null' },
  key: ['user_id', 'conversation'],
  addedBy: { ConversationAccepted: ({ conversationId }, { user }) => ({ user_id: user, conversation: conversationId }) },
  onAccountDeletion: { deleteBy: ['user_id'] },
});
