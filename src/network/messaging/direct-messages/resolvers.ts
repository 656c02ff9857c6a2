import { pageRange } from '../../../gateway/connections.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { toPayload, type Payload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import type { ConversationId, MessageId } from './events.ts';
import { canWrite } from './policy.ts';
import type { ConversationRow } from './queries/conversations.ts';
import type { MessageRow } from './queries/messages.ts';
import {
  countUnreadConversations,
  getConversation,
  listConversations,
  listReadReceipts,
  loadConversation,
  loadMessageConversation,
  loadMembers,
} from './service/conversations.ts';
import { acceptMessageRequest, declineMessageRequest } from '../conversation-settings/requests.ts';
import { archiveConversation, muteConversation, unarchiveConversation } from '../conversation-settings/service.ts';
import { markConversationRead } from './service/markers.ts';
import { getMessage, listDeletedAccountMessages, listMessages, loadLastMessage, loadMessage, watchMessages } from './service/read.ts';
import { deleteMessage, likeMessage, sendMessage, unlikeMessage } from './service/write.ts';
import type { MessageChange } from './watchers.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Conversation: ConversationRow;
    Message: MessageRow;
    MessageChange: MessageChange;
    MessagePayload: Payload & { readonly messageId?: MessageId };
    ConversationPayload: Payload & { readonly conversationId?: ConversationId };
  }
}

export const resolvers = {
  Query: {
    conversations: (_, args, context) => listConversations(context, args),
    conversation: (_, args, context) => getConversation(context, args),
    message: (_, args, context) => getMessage(context, args),
    unreadConversations: (_, args, context) => countUnreadConversations(context, args),
  },

  Mutation: {
    sendMessage: (_, { input }, context) => toPayload(sendMessage(context, input)),
    deleteMessage: (_, { input }, context) => toPayload(deleteMessage(context, input)),
    likeMessage: (_, { input }, context) => toPayload(likeMessage(context, input)),
    unlikeMessage: (_, { input }, context) => toPayload(unlikeMessage(context, input)),
    markConversationRead: (_, { input }, context) => toPayload(markConversationRead(context, input)),
    archiveConversation: (_, { input }, context) => toPayload(archiveConversation(context, input)),
    unarchiveConversation: (_, args, context) => toPayload(unarchiveConversation(context, args), []),
    acceptMessageRequest: (_, args, context) => toPayload(acceptMessageRequest(context, args), []),
    declineMessageRequest: (_, args, context) => toPayload(declineMessageRequest(context, args), []),
    muteConversation: (_, args, context) => toPayload(muteConversation(context, args), []),
  },

  Subscription: {
    messageChanges: (_, __, context) => watchMessages(context),
  },

  Conversation: {
    async others({ otherIds }, args, context) {
      const { count } = pageRange(args, 'others', context.services.logId);
      const { available } = await loadMembers(context, otherIds);
      return available.toSorted((a, b) => (a.handle < b.handle ? -1 : 1)).slice(0, count);
    },
    unavailableCount: async ({ otherIds }, _, context) => (await loadMembers(context, otherIds)).unavailableIds.length,
    messages: ({ id }, args, context) => listMessages(context, id, args),
    lastMessage: ({ id }, _, context) => loadLastMessage(context, id),
    deletedAccountMessages: ({ id }, _, context) => listDeletedAccountMessages(context, id),
    viewerMayWrite: canWrite,
    readMarks: (conversation, _, context) => listReadReceipts(context, conversation),
  },

  Message: {
    number: ({ position }, _, { services }) => services.numericIds.format(position),
    media: ({ media }) => media.map((image) => ({ ...image, signed: true })),
    likeCount: ({ likerIds }) => likerIds.length,
    viewerLikes: ({ likerIds }, _, context) => likerIds.includes(viewerOf(context)),
    // Only members can read a message.
    conversation: async (message, _, context) => (await loadMessageConversation(context, message))!,
  },

  MessageChange: {
    conversation: ({ conversationId }, _, context) => conversationId && loadConversation(context, conversationId),
    message: ({ messageId }, _, context) => messageId && loadMessage(context, messageId),
    updated: ({ updatedId }, _, context) => updatedId && loadMessage(context, updatedId),
  },

  MessagePayload: {
    message: ({ messageId, position }, _, context) => messageId && getMessage(context, { id: messageId, atLeast: position ?? null }),
  },

  ConversationPayload: {
    conversation: ({ conversationId }, _, context) => conversationId && loadConversation(context, conversationId),
  },
} satisfies Resolvers;
