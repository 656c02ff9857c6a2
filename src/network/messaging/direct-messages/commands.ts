import { accept, isStorable, parseString, reject, storableText } from '../../../actors/decider.ts';
import type { EventHandlers, CommandDefinition } from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { limits } from '../../../config/limits.ts';
import { isTimedId, parseUserId } from '../../../events/ids.ts';
import type { UserId } from '../../../events/ids.ts';
import { isLongerThan } from '../../../text/text-length.ts';
import { isVisible } from '../../../text/visible-text.ts';
import { createCharge, directCharge } from '../../instance/rate-limits/charges.ts';
import type { Charge } from '../../instance/rate-limits/charges.ts';
import { isWithinMediaLimits, isImage, hasClips } from '../../model/image.ts';
import { areMessageDetails, pickMessageDetails, parseMessageId } from './events.ts';
import type { MessageDetails, MessageId, MessageSent } from './events.ts';

export interface MessagesState {
  messages: IdSet | undefined;
  deletedMessages: IdSet | undefined;
  likedMessages: IdSet | undefined;
}

/**
 * The conversation's status, as determined by the gateway. While it is `unanswered`, the rate limits for contacting strangers apply. If it
 * is `closed`, only a retry of an earlier command is accepted.
 */
const conversationStatuses = ['answered', 'unanswered', 'closed'] as const;

export type SendMessage = Omit<MessageSent, 'type'> & {
  readonly type: 'SendMessage';
  readonly standing: (typeof conversationStatuses)[number];
  /** The recipients who have not written in the conversation. Only the gateway's rate limits use this. */
  readonly silentRecipients?: readonly UserId[];
};
type DeleteMessage = { readonly type: 'DeleteMessage'; readonly messageId: MessageId };
type LikeMessage = { readonly type: 'LikeMessage'; readonly messageId: MessageId; readonly senderId: UserId };
type UnlikeMessage = { readonly type: 'UnlikeMessage'; readonly messageId: MessageId };

const rejections = ['message-empty', 'message-too-long', 'message-not-found', 'conversation-closed'] as const;
type Rejection = (typeof rejections)[number];

const sendMessage: CommandDefinition<SendMessage, MessagesState, Rejection> = {
  type: 'SendMessage',
  rateLimit: { charges: messageCharges },
  format: 6,
  requiredFormat: (command) => (pickMessageDetails(command) || hasClips(command.media) ? 7 : undefined),
  parse({ to, media = [], contentWarning, sensitive, inReplyTo, ...body }) {
    const messageId = parseString(body['messageId'], parseMessageId);
    const text = parseString(body['text'], storableText);
    const standing = conversationStatuses.find((each) => each === body['standing']);
    if (!messageId || text === undefined || !standing || !areRecipients(to)) return undefined;
    if (!Array.isArray(media) || !media.every(isImage) || !isWithinMediaLimits(media)) return undefined;
    const details: unknown = { contentWarning, sensitive, inReplyTo };
    if (!areMessageDetails(details) || !areStorable(details)) return undefined;
    return { type: 'SendMessage', messageId, to, text, standing, ...(media.length > 0 && { media }), ...pickMessageDetails(details) };
  },
  // `inReplyTo` is left out because gateways omit it during an upgrade, so a retry may differ in it.
  fingerprintFields: ({ to, text, media = [], contentWarning = '', sensitive = false }) => [
    to.toSorted(),
    text,
    ...media.map(({ id, description = null }) => [id, description]),
    ...(contentWarning || sensitive ? [contentWarning, sensitive] : []),
  ],
  conflictKey: ({ messageId }) => messageId,
  decide({ messageId, to, text, media, standing, ...details }, state) {
    if (standing === 'closed') return reject('conversation-closed');
    if (Buffer.byteLength(text) > limits.postBytesMax || isLongerThan(text, limits.messageGraphemesMax)) return reject('message-too-long');
    if (!media && !isVisible(text)) return reject('message-empty');
    if (hasSent(state, messageId)) return accept();
    return accept({ type: 'MessageSent', messageId, to, text, ...(media && { media }), ...pickMessageDetails(details) });
  },
  replyFields: ({ messageId }, recorded) => ({ messageId: recorded.find((event) => event.type === 'MessageSent')?.messageId ?? messageId }),
};

const deleteMessage: CommandDefinition<DeleteMessage, MessagesState, Rejection> = {
  type: 'DeleteMessage',
  rateLimit: 'unlimited',
  format: 6,
  parse(body) {
    const messageId = parseString(body['messageId'], parseMessageId);
    return messageId && { type: 'DeleteMessage', messageId };
  },
  fingerprintFields: ({ messageId }) => [messageId],
  conflictKey: ({ messageId }) => messageId,
  decide({ messageId }, state) {
    if (state.messages?.has(messageId)) return accept({ type: 'MessageDeleted', messageId });
    return hasSent(state, messageId) ? accept() : reject('message-not-found');
  },
};

const likeMessage: CommandDefinition<LikeMessage, MessagesState, never> = {
  type: 'LikeMessage',
  format: 7,
  parse(body) {
    const messageId = parseString(body['messageId'], parseMessageId);
    const senderId = parseString(body['senderId'], parseUserId);
    return messageId && senderId && { type: 'LikeMessage', messageId, senderId };
  },
  fingerprintFields: ({ messageId }) => [messageId],
  conflictKey: ({ messageId }) => messageId,
  decide: ({ messageId, senderId }, state) =>
    state.likedMessages?.has(messageId) ? accept() : accept({ type: 'MessageLiked', messageId, senderId }),
};

const unlikeMessage: CommandDefinition<UnlikeMessage, MessagesState, never> = {
  type: 'UnlikeMessage',
  format: 7,
  parse(body) {
    const messageId = parseString(body['messageId'], parseMessageId);
    return messageId && { type: 'UnlikeMessage', messageId };
  },
  fingerprintFields: ({ messageId }) => [messageId],
  conflictKey: ({ messageId }) => messageId,
  decide: ({ messageId }, state) => (state.likedMessages?.has(messageId) ? accept({ type: 'MessageUnliked', messageId }) : accept()),
};

export function hasSent(state: MessagesState, id: string): boolean {
  return Boolean(state.messages?.has(id) || state.deletedMessages?.has(id));
}

function messageCharges({ to, standing, silentRecipients = to }: SendMessage, sender: UserId): Charge[] {
  const mentions = standing === 'answered' ? [] : [createCharge('mentions', sender, to.length)];
  return [createCharge('messages', sender), ...mentions, ...silentRecipients.map((recipient) => directCharge(sender, recipient))];
}

function areStorable({ contentWarning = '', inReplyTo }: MessageDetails): boolean {
  return contentWarning.length <= limits.postBytesMax && isStorable(contentWarning) && (inReplyTo === undefined || isTimedId(inReplyTo));
}

function areRecipients(to: unknown): to is UserId[] {
  return Array.isArray(to) && to.length > 0 && to.length < limits.conversationPeopleMax && to.every((id) => parseString(id, parseUserId));
}

const handlers: EventHandlers<MessagesState> = {
  MessageSent: (state, { messageId }) => (state.messages ??= new IdSet()).add(messageId),
  MessageDeleted(state, { messageId }) {
    state.messages?.delete(messageId);
    (state.deletedMessages ??= new IdSet()).add(messageId);
  },
  MessageLiked: (state, { messageId }) => (state.likedMessages ??= new IdSet()).add(messageId),
  MessageUnliked: (state, { messageId }) => state.likedMessages?.delete(messageId),
};

export const messageCommands = {
  initial: { messages: undefined, deletedMessages: undefined, likedMessages: undefined } as MessagesState,
  rejections,
  commands: [sendMessage, deleteMessage, likeMessage, unlikeMessage],
  handlers,
} as const;
