import { viewerOf } from '../../../gateway/context.ts';
import type { ConversationRow } from '../../../network/messaging/direct-messages/queries/conversations.ts';
import type { MessageRow } from '../../../network/messaging/direct-messages/queries/messages.ts';
import { loadMessageConversation, loadMembers } from '../../../network/messaging/direct-messages/service/conversations.ts';
import { loadLastMessage, loadParent } from '../../../network/messaging/direct-messages/service/read.ts';
import type { Context } from '../../../network/model/context.ts';
import { hexToNumericId } from '../../../network/model/values/numeric-ids.ts';
import { packedPositionToNumericId } from '../ids.ts';
import { awaitNonNull } from '../pagination.ts';
import { orNotFound } from '../transport/errors.ts';
import { toAccount, toUnavailableAccount } from './account.ts';
import { toAttachments } from './attachment.ts';
import { toMentions } from './status.ts';
import { formatTime, formatTimeOrNull } from './time.ts';
import { toQuoteApproval } from '../quote-policy.ts';
import { textToHtml } from '../../../network/model/html/text-html.ts';
import { toEmojis } from './emoji.ts';
import { resolveNamesAmong } from '../../../network/model/html/mentions.ts';
import type { UserRow } from '../../../network/model/rows/user-row.ts';
import type { UserId } from '../../../events/ids.ts';

/** A message as a status. It mentions the conversation's current members, because apps address a reply to the mentioned users. */
export async function toDirectStatus(message: MessageRow, context: Context, conversation?: ConversationRow) {
  const root = context.clientInfo.publicUrl;
  const [account, { otherIds, muted }, parent] = await Promise.all([
    toAccount(message.sender, context),
    conversation ?? loadMessageConversation(context, message).then(orNotFound),
    loadParent(context, message),
  ]);
  const parentAuthor = parent && (await context.loaders.users.load(parent.authorId));
  const users = await loadRecipients(message, context, otherIds);
  const [mentions, resolvedNames] = await Promise.all([
    toMentions(users, context),
    resolveNamesAmong(context.services, message.text, users),
  ]);
  const [id, url] = [context.services.numericIds.format(message.position), `${root}/messages/${message.conversationId}`];
  return {
    id,
    created_at: formatTime(message.createdAt),
    edited_at: formatTimeOrNull(message.remote?.updatedAt),
    account,
    content: textToHtml(message.text, root, { users, resolvedNames }),
    reblog: null,
    in_reply_to_id: parent && packedPositionToNumericId(parent.place, context),
    in_reply_to_account_id: parentAuthor && (await toAccount(parentAuthor, context)).id,
    visibility: 'direct',
    sensitive: message.sensitive,
    spoiler_text: message.contentWarning ?? '',
    language: null,
    uri: message.remote?.uri ?? `${url}#${id}`,
    url,
    replies_count: 0,
    reblogs_count: 0,
    favourites_count: message.likerIds.length,
    quotes_count: 0,
    card: null,
    poll: null,
    quote: null,
    quote_approval: toQuoteApproval('nobody', false),
    application: null,
    media_attachments: await toAttachments(
      message.media.map((image) => ({ ...image, signed: true })),
      context,
    ),
    emojis: toEmojis(message.remote, context),
    mentions,
    tags: [],
    favourited: message.likerIds.includes(viewerOf(context)),
    reblogged: false,
    bookmarked: false,
    muted,
    filtered: [],
  };
}

/** The conversation's active members, without the sender. */
export async function loadRecipients(message: MessageRow, context: Context, otherIds?: readonly UserId[]): Promise<UserRow[]> {
  otherIds ??= orNotFound(await loadMessageConversation(context, message)).otherIds;
  const ids = [viewerOf(context), ...otherIds].filter((id) => id !== message.sender.id);
  return awaitNonNull(ids.map((id) => context.loaders.users.load(id)));
}

export async function toDirectNotification(message: MessageRow, context: Context) {
  const status = await toDirectStatus(message, context);
  const { id, created_at, account } = status;
  return { id, type: 'mention' as const, created_at, group_key: `ungrouped-${id}`, account, status };
}

export async function toConversation(conversation: ConversationRow, context: Context) {
  const [{ available: others, unavailableIds }, last] = await Promise.all([
    loadMembers(context, conversation.otherIds),
    loadLastMessage(context, conversation.id),
  ]);
  // Apps assume that `accounts` is not empty, so fall back to the viewer if all other members are inactive.
  const members = others.length > 0 ? others : await awaitNonNull([context.loaders.users.load(viewerOf(context))]);
  // Without placeholders, a group could look like a conversation of two.
  const placeholders = conversation.group ? unavailableIds.map((id) => toUnavailableAccount(id, context)) : [];
  return {
    id: hexToNumericId(conversation.id),
    unread: conversation.unread > 0 && !conversation.muted,
    accounts: await Promise.all([...members.map((user) => toAccount(user, context)), ...placeholders]),
    last_status: last ? await toDirectStatus(last, context) : null,
  };
}
