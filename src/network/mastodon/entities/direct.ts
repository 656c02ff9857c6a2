import { numberOf } from '../../../events/position.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { Context } from '../../context.ts';
import { messages } from '../../messages/api.ts';
import type { ConversationRow } from '../../messages/conversations.ts';
import type { MessageRow } from '../../messages/messages.ts';
import { numberOfHex } from '../ids.ts';
import { conversationAround } from '../messages.ts';
import { present } from '../paging.ts';
import { accountOf } from './account.ts';
import { attachmentOf } from './attachment.ts';
import { htmlOf } from './html.ts';
import { mentionsOf } from './status.ts';
import { timeOf } from './time.ts';

/** A message as a status. It mentions who gets it and nobody else, since apps address an answer to those. */
export async function directStatusOf(message: MessageRow, context: Context, conversation?: ConversationRow) {
  const root = context.asker.publicUrl;
  const [account, { otherIds, muted }] = await Promise.all([
    accountOf(message.sender, context),
    conversation ?? conversationAround(message, context),
  ]);
  const receivers = [viewerOf(context), ...otherIds].filter((user) => user !== message.sender.id);
  const mentions = await mentionsOf(await present(receivers.map((user) => context.loaders.users.load(user))), context);
  const [id, url] = [numberOf(message.position), `${root}/messages/${message.conversationId}`];
  return {
    id,
    created_at: timeOf(message.createdAt),
    edited_at: null,
    account,
    content: htmlOf(message.text, root, (handle) => mentions.some(({ acct }) => acct === handle)),
    reblog: null,
    in_reply_to_id: null,
    in_reply_to_account_id: null,
    visibility: 'direct',
    sensitive: false,
    spoiler_text: '',
    language: null,
    uri: `${url}#${id}`,
    url,
    replies_count: 0,
    reblogs_count: 0,
    favourites_count: 0,
    quotes_count: 0,
    card: null,
    poll: null,
    quote: null,
    application: null,
    media_attachments: message.media.map((picture) => attachmentOf({ ...picture, signed: true }, context)),
    emojis: [],
    mentions,
    tags: [],
    favourited: false,
    reblogged: false,
    bookmarked: false,
    muted,
    filtered: [],
  };
}

export async function directNotificationOf(message: MessageRow, context: Context) {
  const status = await directStatusOf(message, context);
  const { id, created_at, account } = status;
  return { id, type: 'mention' as const, created_at, group_key: `ungrouped-${id}`, account, status };
}

export async function conversationOf(conversation: ConversationRow, context: Context) {
  const [others, last] = await Promise.all([
    present(conversation.otherIds.map((user) => context.loaders.users.load(user))),
    messages.Conversation.lastMessage(conversation, null, context),
  ]);
  // Apps take the first one without looking, also when all others have left.
  const people = others.length > 0 ? others : await present([context.loaders.users.load(viewerOf(context))]);
  return {
    id: numberOfHex(conversation.id),
    unread: conversation.unread > 0 && !conversation.muted,
    accounts: await Promise.all(people.map((user) => accountOf(user, context))),
    last_status: last ? await directStatusOf(last, context) : null,
  };
}
