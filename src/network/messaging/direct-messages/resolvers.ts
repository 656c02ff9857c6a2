import { numberOf, positionOf, positionOfNumber } from '../../../events/position.ts';
import { Edge, connectionOf, pageRange } from '../../../gateway/connections.ts';
import type { PageArguments } from '../../../gateway/connections.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { PageRange } from '../../../projections/pages.ts';
import { createPageLoader } from '../../model/page-loader.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import type { AtLeast } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import type { Payload } from '../../model/graphql/payload.ts';
import { countUnread, findConversation, mayWrite, readConversations } from './queries/conversations.ts';
import type { ConversationRow } from './queries/conversations.ts';
import { parseMessageId } from './events.ts';
import type { ConversationId } from './events.ts';
import { findNamed } from './find.ts';
import { loadMembers } from './members.ts';
import { findMessage, readMessages } from './queries/messages.ts';
import type { MessageRow } from './queries/messages.ts';
import { messageMutations } from './mutations.ts';
import type { MessageChange } from './watchers.ts';

type Listed = AtLeast & { readonly requests: boolean | null };

export const messages = {
  Query: {
    async conversations(_: unknown, args: Listed & PageArguments, context: Context) {
      const { services } = context;
      const { logId } = services;
      const viewerId = await viewerAt(args, context);
      const page = await readConversations(services, viewerId, args.requests ?? false, pageRange(args, 'conversations', logId));
      return connectionOf(page, logId, (row) => new Edge('conversations', positionOf(logId, row.place!), row.id, row));
    },

    async conversation(_: unknown, args: AtLeast & { id?: string | null; with?: string[] | null }, context: Context) {
      await viewerAt(args, context);
      return findNamed(args.id, args.with, context);
    },

    async message(_: unknown, args: AtLeast & { id: string }, context: Context) {
      const viewerId = await viewerAt(args, context);
      const wanted = parseMessageId(args.id) ?? positionOfNumber(context.services.logId, args.id);
      return wanted && findMessage(context.services, viewerId, wanted);
    },

    unreadConversations: async (_: unknown, args: Listed, context: Context) =>
      countUnread(context.services.database, await viewerAt(args, context), args.requests ?? false),
  },

  Mutation: messageMutations,

  Subscription: {
    messageChanges(_: unknown, __: unknown, context: Context) {
      const [viewerId, { liveFeed, messageWatchers }] = [viewerOf(context), context.services];
      return liveFeed.watch('messageChanges', messageWatchers, (stream, position) => messageWatchers.join(viewerId, stream, position));
    },
  },

  Conversation: {
    async others({ otherIds }: ConversationRow, args: PageArguments, context: Context) {
      const { count } = pageRange(args, 'others', context.services.logId);
      const { available } = await loadMembers(otherIds, context);
      return available.toSorted((a, b) => (a.handle < b.handle ? -1 : 1)).slice(0, count);
    },
    unavailableCount: async ({ otherIds }: ConversationRow, _: unknown, context: Context) =>
      (await loadMembers(otherIds, context)).unavailableIds.length,
    async messages({ id }: ConversationRow, args: PageArguments, context: Context) {
      const [kind, { logId }] = [`messages/${id}`, context.services];
      const page = await loadMessages(id, pageRange(args, kind, logId), context);
      return connectionOf(page, logId, (row) => new Edge(kind, row.position, row.id, row));
    },
    lastMessage: async ({ id }: ConversationRow, _: unknown, context: Context) =>
      (await loadMessages(id, { take: 'first', count: 1 }, context)).rows[0],
    viewerMayWrite: mayWrite,
    async readMarks({ readReceipts }: ConversationRow, _: unknown, { loaders, services }: Context) {
      const users = await Promise.all(readReceipts.map(({ userId }) => loaders.users.load(userId)));
      return readReceipts.flatMap(({ place }, at) =>
        users[at] ? { user: users[at], upTo: numberOf(positionOf(services.logId, place)) } : [],
      );
    },
  },

  Message: {
    number: ({ position }: MessageRow) => numberOf(position),
    media: ({ media }: MessageRow) => media.map((picture) => ({ ...picture, signed: true })),
    likeCount: ({ likerIds }: MessageRow) => likerIds.length,
    viewerLikes: ({ likerIds }: MessageRow, _: unknown, context: Context) => likerIds.includes(viewerOf(context)),
    conversation: (row: MessageRow, _: unknown, context: Context) =>
      context.loaders.once(`conversation ${row.conversationId}`, () => conversationOf(row, _, context)),
  },

  MessageChange: {
    conversation: conversationOf,
    message: messageOf,
    updated: ({ updatedId }: MessageChange, _: unknown, context: Context) =>
      updatedId && findMessage(context.services, viewerOf(context), updatedId),
  },
  MessagePayload: { message: messageOf },
  ConversationPayload: { conversation: conversationOf },
};

async function viewerAt({ atLeast }: AtLeast, context: Context) {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  return viewerId;
}

function conversationOf({ conversationId }: MessageChange, _: unknown, context: Context) {
  return conversationId && findConversation(context.services.database, viewerOf(context), conversationId);
}

async function messageOf({ messageId, position }: MessageChange & Partial<Payload>, _: unknown, context: Context) {
  return messageId && findMessage(context.services, await viewerAt({ atLeast: position ?? null }, context), messageId);
}

function loadMessages(id: ConversationId, range: PageRange, context: Context) {
  const read = (ids: readonly ConversationId[], same: PageRange) => readMessages(context.services, viewerOf(context), ids, same);
  return context.loaders.once('messages', () => createPageLoader(read)).load(id, range);
}
