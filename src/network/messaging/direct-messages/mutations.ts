import { newTimedId } from '../../../events/ids.ts';
import type { UserId } from '../../../events/ids.ts';
import { placeText, positionOfNumber } from '../../../events/position.ts';
import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { limits } from '../../../config/limits.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { claimForPost } from '../../instance/media/resolvers.ts';
import type { MediaInput } from '../../instance/media/resolvers.ts';
import { checkStorable } from '../../model/storable.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import { detailsOf } from '../../content/posts/resolvers.ts';
import { mayWrite } from './queries/conversations.ts';
import type { ConversationRow } from './queries/conversations.ts';
import { messageEvents, parseMessageId } from './events.ts';
import type { MessageDetails, MessageId } from './events.ts';
import { findById, findNamed } from './find.ts';
import { setMessageLiked } from './likes.ts';
import { archive, markRead, setMuted } from './queries/marks.ts';
import { normalizeText } from '../../content/posts/typed-text.ts';

type Input<Fields> = { readonly input: Readonly<Fields> & { readonly commandId?: string | null } };
type SendInput = Input<{
  to?: string[] | null;
  conversationId?: string | null;
  text: string;
  media?: MediaInput[] | null;
  contentWarning?: string | null;
  sensitive?: boolean | null;
  /** Only the Mastodon API names a parent, after checking that the viewer may read it. */
  inReplyTo?: MessageDetails['inReplyTo'];
}>;
type MarkInput = Input<{ id: string; upTo?: string | null }>;

export const messageMutations = {
  async sendMessage(_: unknown, { input }: SendInput, context: Context) {
    const { services } = context;
    const [viewerId, { text }, named] = [viewerOf(context), input, input.to ? 'to' : 'conversationId'];
    checkStorable(text, 'text');
    const find = () => findNamed(input.conversationId, input.to, context);
    let conversation = await find();
    // The block may have ended a moment ago.
    if (conversation && !mayWrite(conversation)) conversation = await waitForLogTail(services).then(find);
    if (conversation === undefined) return refused(input.to ? 'user-not-found' : 'conversation-not-found', 'input', named);
    if ((input.media?.length ?? 0) > limits.mediaPerPostMax)
      throw badUserInput(`A message has at most ${limits.mediaPerPostMax} pictures.`);
    const media = await claimForPost(context, input.media ?? []);
    if (!media.every((picture) => picture !== undefined))
      return refused('media-not-found', 'input', 'media', String(media.indexOf(undefined)));
    const messageId = newTimedId(services.clock, services.random) as MessageId;
    const standing = standingOf(conversation, viewerId);
    const command = {
      type: 'SendMessage',
      messageId,
      to: conversation.otherIds,
      text: normalizeText(text, context),
      standing,
      silentRecipients: conversation.reachable.filter((user) => !conversation.acceptedSenderIds.includes(user)),
      ...(media.length > 0 && { media }),
      ...parseDetails(input, context),
    } as const;
    const result = await sendCommand(context, command, input.commandId);
    return { ...payloadOf(result, standing === 'closed' ? named : 'text'), ...(result.accepted && { messageId: result.messageId }) };
  },

  async deleteMessage(_: unknown, { input }: Input<{ id: string }>, context: Context) {
    viewerOf(context);
    const messageId = parseMessageId(input.id);
    if (messageId === undefined) return refused('message-not-found', 'input', 'id');
    const result = await sendCommand(context, { type: 'DeleteMessage', messageId }, input.commandId);
    return { ...payloadOf(result, 'id'), deletedId: result.accepted ? messageId : null };
  },

  likeMessage: (_: unknown, { input }: Input<{ id: string }>, context: Context) => setMessageLiked(true, input, context),
  unlikeMessage: (_: unknown, { input }: Input<{ id: string }>, context: Context) => setMessageLiked(false, input, context),

  markConversationRead: (_: unknown, { input }: MarkInput, context: Context) =>
    mark(input.id, context, (viewerId, found) => markRead(context.services.database, viewerId, found, placeIn(input, context))),

  archiveConversation: (_: unknown, { input }: MarkInput, context: Context) =>
    mark(input.id, context, (viewerId, { id }) => archive(context.services.database, viewerId, id, placeIn(input, context))),

  muteConversation: (_: unknown, { id, muted }: { id: string; muted: boolean }, context: Context) =>
    mark(id, context, (viewerId, found) => setMuted(context.services.database, viewerId, found, muted)),
};

/** Content warnings follow the rules for posts. @throws BAD_USER_INPUT */
function parseDetails(
  { text, contentWarning = null, sensitive = null, inReplyTo }: SendInput['input'],
  { services }: Context,
): MessageDetails {
  // Older nodes cannot store the parent. That must not hold up a reply during an upgrade.
  const canStoreParent = services.cluster.understands?.(messageEvents.MessageSent.generation);
  return { ...detailsOf({ text, contentWarning, sensitive }), ...(inReplyTo && canStoreParent && { inReplyTo }) };
}

function standingOf(conversation: ConversationRow, viewerId: UserId) {
  if (!mayWrite(conversation)) return 'closed';
  return conversation.acceptedSenderIds.some((user) => user !== viewerId) ? 'answered' : 'unanswered';
}

/** `write` returns who is told, if not the viewer alone. */
async function mark(id: string, context: Context, write: (viewerId: UserId, found: ConversationRow) => Promise<UserId[] | void>) {
  const viewerId = viewerOf(context);
  // Read marks may have been turned off a moment ago.
  await waitForLogTail(context.services);
  const found = await findById(id, context);
  if (found === undefined) return refused('conversation-not-found');
  context.services.messageWatchers.publishMarkerChange(found.id, (await write(viewerId, found)) ?? [viewerId]);
  return { conversationId: found.id, userErrors: [] };
}

function placeIn({ upTo }: MarkInput['input'], { services }: Context): string | null {
  if (upTo == null) return null;
  const position = positionOfNumber(services.logId, upTo);
  if (position === undefined) throw badUserInput('"upTo" is the number of a message.');
  return placeText(position);
}
