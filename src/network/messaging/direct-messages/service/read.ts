import DataLoader from 'dataloader';
import { streamOwner } from '../../../../events/ids.ts';
import { unpackPosition, type Position } from '../../../../events/position.ts';
import { Edge, toConnection, pageRange, type Connection, type PageArguments } from '../../../../gateway/connections.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import type { LiveStream } from '../../../../gateway/live/live-stream.ts';
import type { Page, PageRange } from '../../../../projections/pages.ts';
import type { Context } from '../../../model/context.ts';
import type { FeedItem } from '../../../model/live/feed-item.ts';
import { createPageLoader } from '../../../model/loaders/page-loader.ts';
import { waitForAtLeast, type AtLeast } from '../../../model/read-your-writes.ts';
import { conversationOf, parseMessageId, type ConversationId, type MessageId } from '../events.ts';
import { shouldNotify } from '../policy.ts';
import { findConversationWith, type ConversationRow } from '../queries/conversations.ts';
import { readInbox, type InboxFilter } from '../../inbox/messages.ts';
import { findMessage, findSentMessage, readMessages, type MessageRow } from '../queries/messages.ts';
import { findParents, type MessageParent } from '../queries/parents.ts';
import { findDeletedAccountMessages } from '../queries/placeholders.ts';
import { loadConversation } from './conversations.ts';

export interface GetMessageInput extends AtLeast {
  /** The id or the number of the message. */
  readonly id: string;
}

/** Undefined unless the viewer may read the message. */
export async function getMessage(context: Context, { id, atLeast }: GetMessageInput): Promise<MessageRow | undefined> {
  viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  const idOrPosition = parseMessageId(id) ?? context.services.numericIds.parse(id);
  return idOrPosition && loadMessage(context, idOrPosition);
}

/** Like `getMessage`, without waiting for the read model. */
export function loadMessage(context: Context, idOrPosition: MessageId | Position): Promise<MessageRow | undefined> {
  return findMessage(context.services, viewerOf(context), idOrPosition);
}

export async function listMessages(context: Context, id: ConversationId, input: PageArguments): Promise<Connection<MessageRow>> {
  const { logId } = context.services;
  const kind = `messages/${id}`;
  const page = await pageMessages(context, id, pageRange(input, kind, logId));
  return toConnection(page, logId, (row) => new Edge(kind, row.position, row.id, row));
}

/** Like `listMessages`, for callers that paginate by position. */
export function pageMessages(context: Context, id: ConversationId, range: PageRange): Promise<Page<MessageRow>> {
  const read = (ids: readonly ConversationId[], sharedRange: PageRange) =>
    readMessages(context.services, viewerOf(context), ids, sharedRange);
  return context.loaders.once('messages', () => createPageLoader(read)).load(id, range);
}

export async function loadLastMessage(context: Context, id: ConversationId): Promise<MessageRow | undefined> {
  return (await pageMessages(context, id, { take: 'first', count: 1 })).rows[0];
}

/** The numbers of the messages that disappeared with their senders' accounts, newest first. */
export async function listDeletedAccountMessages(context: Context, id: ConversationId): Promise<string[]> {
  const { database, numericIds } = context.services;
  const places = await findDeletedAccountMessages(database, viewerOf(context), id);
  return places.map((place) => numericIds.formatPlace(place));
}

/** Lists messages across all of the viewer's conversations. */
export function pageInbox(context: Context, filter: InboxFilter, range: PageRange): Promise<Page<MessageRow>> {
  return readInbox(context.services, viewerOf(context), filter, range);
}

/** Undefined unless the viewer is notified of the message. */
export async function loadNotifyingMessage(context: Context, idOrPosition: MessageId | Position): Promise<MessageRow | undefined> {
  const message = await loadMessage(context, idOrPosition);
  if (message === undefined || message.sender.id === context.viewerId) return undefined;
  const conversation = await loadConversation(context, message.conversationId);
  return conversation && shouldNotify(conversation, message) ? message : undefined;
}

/** Finds what a message replies to, if the viewer may read that. A message that names no parent replies to the previous one in its conversation. */
export function loadParent(context: Context, message: MessageRow): Promise<MessageParent | null> {
  const read = (messages: readonly MessageRow[]) => findParents(context.services.database, viewerOf(context), messages);
  return context.loaders.once('parents of messages', () => new DataLoader(read)).load(message);
}

/** The position of a message in one of the viewer's conversations, even if it was deleted. */
export async function getMessagePosition(context: Context, id: MessageId): Promise<Position | undefined> {
  const sent = await findSentMessage(context.services.database, viewerOf(context), id);
  return sent && unpackPosition(context.services.logId, sent.place);
}

/** Reads a message of the viewer from the log, for when the read model does not have it yet. */
export async function loadOwnMessageFromLog(
  context: Context,
  position: Position,
): Promise<{ readonly message: Omit<MessageRow, 'sender'>; readonly conversation: ConversationRow } | undefined> {
  const viewerId = viewerOf(context);
  const commit = await context.services.evidenceLog.commitAt(position);
  const event = commit?.events[position.index];
  if (!commit || event?.type !== 'MessageSent' || streamOwner(commit.stream) !== viewerId) return undefined;
  const conversation =
    (await loadConversation(context, conversationOf(event, viewerId))) ??
    (await findConversationWith(context.services.database, viewerId, event.to));
  const { messageId: id, text, media = [], contentWarning = null, sensitive = false, inReplyTo = null } = event;
  const content = { text, media, contentWarning, sensitive, inReplyTo, change: null, remote: null, likerIds: [] };
  return { message: { id, conversationId: conversation.id, position, createdAt: commit.time, ...content }, conversation };
}

export function watchMessages(context: Context): Promise<LiveStream<FeedItem>> {
  const viewerId = viewerOf(context);
  const { liveUpdates, messageWatchers } = context.services;
  return liveUpdates.watch('messageChanges', messageWatchers, (stream, position) => messageWatchers.join(viewerId, stream, position));
}
