import type { Command } from '../../../../actors/decider.ts';
import { limits } from '../../../../config/limits.ts';
import { newTimedId, type UserId } from '../../../../events/ids.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { normalizeText, parsePostOptions } from '../../../content/posts/input.ts';
import type { Context } from '../../../model/context.ts';
import { resolveUserIds } from '../../../model/lookups.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { fail, toResult, type Failure, type IdempotentInput, type Result } from '../../../model/result.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { checkStorable } from '../../../model/values/storable.ts';
import type { SendMessage } from '../commands.ts';
import { conversationIdOf, parseMessageId, type MessageDetails, type MessageId, type MessageSent } from '../events.ts';
import { canWrite, contactStatusOf } from '../policy.ts';
import type { ConversationRow } from '../queries/conversations.ts';
import { findMessage, type MessageRow } from '../queries/messages.ts';
import { getConversation, loadMessageConversation } from './conversations.ts';
import { claimAttachments, type MediaInput } from '../../../instance/media/service/claim.ts';
import { all } from '../../../../platform/maybe-promise.ts';
import { checkReach } from '../../../identity/privacy/reach.ts';
import { findContinuedGroup } from './continued-group.ts';
import { lengthMessage } from '../../../model/values/length-message.ts';

/** Needs either `to` or `conversationId`. */
export interface SendMessageInput extends IdempotentInput {
  readonly to?: readonly string[] | null;
  /** See `ConversationSelector`. */
  readonly newGroup?: boolean | null | undefined;
  readonly conversationId?: string | null;
  /** The handles of the members whom the sender saw. The message is refused if it would reach anyone else. */
  readonly shownMembers?: readonly string[] | null;
  readonly text: string;
  readonly media?: readonly MediaInput[] | null;
  readonly contentWarning?: string | null;
  readonly sensitive?: boolean | null;
  /** A message or post that was loaded for the viewer. */
  readonly inReplyTo?: MessageRow | PostRow | undefined;
}

export interface MessageInput extends IdempotentInput {
  readonly id: string;
}

type MessageResult = Result<{ readonly messageId: MessageId }>;

export async function sendMessage(context: Context, input: SendMessageInput): Promise<MessageResult> {
  const { services } = context;
  const viewerId = viewerOf(context);
  checkStorable(input.text, 'text');
  const recipientField = input.to ? 'to' : 'conversationId';
  const conversation = await findDestination(context, input);
  if (conversation === undefined) return fail(input.to ? 'user-not-found' : 'conversation-not-found', recipientField);
  const attached = await claimAttachments(context, input.media ?? [], [], limits.mediaPerMessageMax);
  if (!attached.ok) return attached;
  const { media } = attached;

  const text = await normalizeText(input.text, context);
  const addressees = await findAddressees(context, conversation, input);
  const refusal = findRefusal(conversation, addressees, recipientField) ?? (await checkRecipients(context, conversation, recipientField));
  const command: SendMessage = {
    type: 'SendMessage',
    messageId: newTimedId(services.clock, services.random) as MessageId,
    ...addressTo(conversation, viewerId, addressees),
    text,
    ...contactStatusOf(conversation),
    ...(refusal && { standing: 'closed' }),
    ...(media.length > 0 && { media }),
    ...parseDetails(input),
  };
  const reply = await sendCommand(context, command, input.commandId);
  if (refusal && !reply.accepted && reply.rejection === 'conversation-closed') return { ...refusal, commandId: reply.commandId };
  if (!reply.accepted && reply.rejection === 'message-too-long') {
    const message = lengthMessage('error.messageTooLong', { max: limits.messageGraphemesMax, bytes: limits.postBytesMax }, command.text);
    return { ok: false, commandId: reply.commandId, error: { code: reply.rejection, message, field: ['text'] } };
  }
  // A retry returns the id from the first attempt.
  const messageId = (reply.accepted && reply.messageId) || command.messageId;
  return toResult(reply, 'text', { messageId });
}

/** Like `sendMessage`, for a remote user's message that federation has already converted and shortened. */
export async function receiveMessage(
  context: Context,
  to: readonly string[],
  {
    isReply,
    mentioned,
    ...message
  }: Omit<MessageSent, 'type' | 'to'> & { readonly isReply: boolean; readonly mentioned: readonly UserId[] },
): Promise<Result> {
  const group = isReply ? await findContinuedGroup(context, to, mentioned, message.inReplyTo) : undefined;
  // The sender cannot know that everyone else has left.
  if (group && !canWrite(group)) return { ok: true };
  const conversation = group ?? (await findDestination(context, { to }));
  if (conversation === undefined) return fail('user-not-found', 'to');
  const named = new Set([...(await findAddressees(context, conversation, { shownMembers: to })), ...mentioned]);
  const addressees = conversation.otherIds.filter((user) => named.has(user));
  const command: SendMessage = {
    ...message,
    type: 'SendMessage',
    ...addressTo(conversation, viewerOf(context), addressees),
    ...contactStatusOf(conversation),
  };
  return findRefusal(conversation, addressees, 'to') ?? toResult(await sendCommand(context, command, null), 'text');
}

export async function deleteMessage(context: Context, { id, commandId }: MessageInput): Promise<Result<{ readonly deletedId: MessageId }>> {
  viewerOf(context);
  const messageId = parseMessageId(id);
  if (messageId === undefined) return fail('message-not-found', 'id');
  return toResult(await sendCommand(context, { type: 'DeleteMessage', messageId }, commandId), 'id', { deletedId: messageId });
}

export function likeMessage(context: Context, input: MessageInput): Promise<MessageResult> {
  return changeLike(context, input, ({ id, sender }) => ({ type: 'LikeMessage', messageId: id, senderId: sender.id }));
}

export function unlikeMessage(context: Context, input: MessageInput): Promise<MessageResult> {
  return changeLike(context, input, ({ id }) => ({ type: 'UnlikeMessage', messageId: id }));
}

async function changeLike(
  context: Context,
  { id, commandId }: MessageInput,
  commandFor: (message: MessageRow) => Command,
): Promise<MessageResult> {
  const viewerId = viewerOf(context);
  await waitForLogTail(context.services);
  const messageId = parseMessageId(id);
  const message = messageId && (await findMessage(context.services, viewerId, messageId));
  if (!message) return fail('message-not-found', 'id');
  const command = commandFor(message);
  if (command.type === 'LikeMessage' && (await loadMessageConversation(context, message))?.group?.hasLeft) return fail('group-left', 'id');
  return toResult(await sendCommand(context, command, commandId), 'id', { messageId });
}

async function findDestination(
  context: Context,
  { conversationId, to, newGroup }: Pick<SendMessageInput, 'conversationId' | 'to' | 'newGroup'>,
): Promise<ConversationRow | undefined> {
  const find = () => getConversation(context, { id: conversationId, with: to, newGroup });
  const conversation = await find();
  // The block may have ended a moment ago.
  return conversation && !canWrite(conversation) ? waitForLogTail(context.services).then(find) : conversation;
}

/** The other members, without those of a group whom the sender did not see. */
async function findAddressees(
  context: Context,
  { otherIds, group }: ConversationRow,
  { shownMembers }: Pick<SendMessageInput, 'shownMembers'>,
): Promise<readonly UserId[]> {
  if (!shownMembers || !group) return otherIds;
  const shown = new Set(await resolveUserIds(shownMembers.slice(0, limits.conversationPeopleMax), context));
  return otherIds.filter((user) => shown.has(user));
}

async function checkRecipients(context: Context, { reachable }: ConversationRow, field: string): Promise<Failure | undefined> {
  await context.services.hydration.attachCache(context.loaders);
  const recipients = await all(reachable.map((user) => context.loaders.shownUser(user)));
  return checkReach(context, recipients.find((user) => user?.remote) ?? null, field);
}

function findRefusal(conversation: ConversationRow, addressees: readonly UserId[], recipientField: string): Failure | undefined {
  if (conversation.group?.hasLeft) return fail('group-left', recipientField);
  if (!canWrite(conversation)) return fail('conversation-closed', recipientField);
  return conversation.reachable.every((user) => addressees.includes(user)) ? undefined : fail('group-members-changed', 'shownMembers');
}

/** Omits the conversation's id while it follows from the members, so that such a message keeps the stored form that it always had. */
function addressTo(
  { id, otherIds, group }: ConversationRow,
  viewerId: UserId,
  addressees: readonly UserId[],
): Pick<SendMessage, 'to' | 'conversationId' | 'founders'> {
  if (id === conversationIdOf([viewerId, ...otherIds])) return { to: otherIds };
  return { to: addressees, conversationId: id, ...(group && { founders: group.founderIds.filter((user) => user !== viewerId) }) };
}

/**
 * Content warnings follow the rules for posts.
 * @throws BAD_USER_INPUT
 */
function parseDetails({ contentWarning = null, sensitive = null, inReplyTo }: SendMessageInput): MessageDetails {
  return { ...parsePostOptions({ contentWarning, sensitive }), ...(inReplyTo && { inReplyTo: inReplyTo.id }) };
}
