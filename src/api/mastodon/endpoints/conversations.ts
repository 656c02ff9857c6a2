import { limits } from '../../../config/limits.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { ConversationId } from '../../../network/messaging/direct-messages/events.ts';
import type { MessageRow } from '../../../network/messaging/direct-messages/queries/messages.ts';
import {
  expandConversationId,
  loadConversation,
  loadMembers,
  pageConversations,
  type ListedConversation,
} from '../../../network/messaging/direct-messages/service/conversations.ts';
import { archiveConversation, muteConversation } from '../../../network/messaging/conversation-settings/service.ts';
import { markConversationRead } from '../../../network/messaging/direct-messages/service/markers.ts';
import { pageInbox, pageMessages } from '../../../network/messaging/direct-messages/service/read.ts';
import { deleteMessage, likeMessage, unlikeMessage } from '../../../network/messaging/direct-messages/service/write.ts';
import type { Context } from '../../../network/model/context.ts';
import type { PageRange } from '../../../projections/pages.ts';
import { toAccount } from '../entities/account.ts';
import { toConversation, toDirectStatus, loadRecipients } from '../entities/direct.ts';
import { numericIdToHex } from '../../../network/model/values/numeric-ids.ts';
import { findMessageByNumericId } from '../messages.ts';
import { respondWithPage } from '../pagination.ts';
import { fromPages, mergeReaders } from '../readers.ts';
import { beforeMessageRedraft } from '../redrafts.ts';
import { route, type Call, type Route } from '../route.ts';
import { hasScope } from '../transport/access.ts';
import { orNotFound, unsupported, notFound } from '../transport/errors.ts';
import { completeWrite } from '../complete-write.ts';
import { attachmentsForRedraft } from './media.ts';
import { toMessageSourceText } from '../mentions.ts';

export const conversationRoutes = [
  route('GET conversations', 'read:statuses', list),
  route('GET timelines/direct', 'read:statuses', timeline),
  route('POST conversations/:id/read', 'write:conversations', async (call) => {
    const [{ context }, id] = [call, await requireConversationId(call)];
    await completeWrite(context, markConversationRead(context, { id }));
    const read = await toConversation(orNotFound(await loadConversation(context, id)), context);
    return canRead(context) ? read : { ...read, last_status: null };
  }),
  route('DELETE conversations/:id', 'write:conversations', async (call) => {
    await completeWrite(call.context, archiveConversation(call.context, { id: await requireConversationId(call) }));
    return {};
  }),
];

/** Handlers for the `statuses/:id` routes when the id belongs to a direct message. */
const messageHandlers: Readonly<Record<string, (message: MessageRow, context: Context) => unknown>> = {
  'GET /context': thread,
  'GET /source': async (message, context) => ({
    id: (await toDirectStatus(message, context)).id,
    text: await toMessageSourceText(message.text, await loadRecipients(message, context), context),
    spoiler_text: message.contentWarning ?? '',
  }),
  'GET /history': async (message, context) => [await toDirectStatus(message, context)],
  'GET /favourited_by': likers,
  'GET /reblogged_by': () => [],
  'GET /quotes': () => [],
  'POST /favourite': (message, context) => favourite(true, message, context),
  'POST /unfavourite': (message, context) => favourite(false, message, context),
  'POST /mute': (message, context) => mute(true, message, context),
  'POST /unmute': (message, context) => mute(false, message, context),
  'DELETE ': remove,
};

/** Apps treat direct messages as statuses, so a status route that finds no post falls back to messages. */
export function withMessageFallback(declared: Route): Route {
  const [, suffix] = /\/statuses\/:id(.*)/.exec(declared.path) ?? [];
  if (suffix === undefined) return declared;
  async function run(call: Call): Promise<unknown> {
    try {
      return await declared.run(call);
    } catch (error) {
      const message =
        (error as { status?: number }).status === 404 && (await findMessageByNumericId(call.params.required('id'), call.context));
      if (!message || !canRead(call.context)) throw error;
      const handler = messageHandlers[`${declared.method} ${suffix}`];
      if (handler === undefined) throw unsupported('boosting, bookmarking, pinning or editing direct messages');
      return handler(message, call.context);
    }
  }
  return { ...declared, run };
}

/** An app with only write scopes must not learn the content of a message from a response. */
const canRead = ({ session }: Context) => hasScope(session!, 'read:statuses');

/** Includes message requests, because apps have no other place for them. */
function list(call: Call) {
  const { context } = call;
  const readers = (['inbox', 'requests'] as const).map((folder) => fromPages((range) => pageConversations(context, folder, range)));
  return respondWithPage<ListedConversation>(call, {
    read: mergeReaders(readers),
    size: 20,
    serialize: (row) => toConversation(row, context),
  });
}

function timeline(call: Call) {
  const { context } = call;
  const read = fromPages((range) => pageInbox(context, 'accepted', range));
  return respondWithPage(call, { read, size: 20, isTimeline: true, serialize: (row) => toDirectStatus(row, context) });
}

async function requireConversationId({ params, context }: Call): Promise<ConversationId> {
  return orNotFound(await expandConversationId(context, orNotFound(numericIdToHex(params.required('id')))));
}

/**
 * Apps build a tree from the context and may drop statuses that do not attach to it, so each message is presented as a reply to the
 * previous one.
 */
async function thread(message: MessageRow, context: Context) {
  async function read(range: Omit<PageRange, 'count'>) {
    const page = await pageMessages(context, message.conversationId, { ...range, count: limits.pageSizeMax });
    return page.rows.toReversed();
  }
  const [older, newer] = await Promise.all([
    read({ take: 'first', after: message.position }),
    read({ take: 'last', before: message.position }),
  ]);
  const all = await Promise.all([...older, message, ...newer].map((each) => toDirectStatus(each, context)));
  const chain = all.map((status, index) => ({
    ...status,
    in_reply_to_id: all[index - 1]?.id ?? status.in_reply_to_id,
    in_reply_to_account_id: all[index - 1]?.account.id ?? status.in_reply_to_account_id,
  }));
  return { ancestors: chain.slice(0, older.length), descendants: chain.slice(older.length + 1) };
}

async function likers({ likerIds }: MessageRow, context: Context) {
  const { available } = await loadMembers(context, likerIds);
  return Promise.all(available.map((user) => toAccount(user, context)));
}

async function favourite(liked: boolean, message: MessageRow, context: Context) {
  await completeWrite(context, (liked ? likeMessage : unlikeMessage)(context, { id: message.id }));
  const others = message.likerIds.filter((id) => id !== context.viewerId);
  return toDirectStatus({ ...message, likerIds: liked ? [...others, viewerOf(context)] : others }, context);
}

async function mute(muted: boolean, message: MessageRow, context: Context) {
  await completeWrite(context, muteConversation(context, { id: message.conversationId, muted }));
  return toDirectStatus(message, context);
}

async function remove(message: MessageRow, context: Context) {
  if (message.sender.id !== context.viewerId) throw notFound();
  const [status, recipients] = await Promise.all([toDirectStatus(message, context), loadRecipients(message, context)]);
  const text = await toMessageSourceText(message.text, recipients, context);
  await beforeMessageRedraft(message, recipients, context);
  await completeWrite(context, deleteMessage(context, { id: message.id }));
  return { ...status, text, media_attachments: await attachmentsForRedraft(message.media, context) };
}
