import {
  accept,
  defineCommand,
  isStorable,
  parseString,
  reject,
  storableText,
  type CommandDefinition,
  type EventHandlers,
} from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { limits } from '../../../config/limits.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import { isTimedId, parseUserId, type UserId } from '../../../events/ids.ts';
import { isLongerThan } from '../../../text/text-length.ts';
import { isVisible } from '../../../text/visible-text.ts';
import { createCharge, directCharge, type Charge } from '../../instance/rate-limits/charges.ts';
import { isImage, isWithinMediaLimits } from '../../model/values/image.ts';
import { changesMembers } from '../groups/change.ts';
import {
  areMessageDetails,
  parseConversationId,
  parseMessageId,
  pickMessageDetails,
  type MessageDetails,
  type MessageId,
  type MessageSent,
} from './events.ts';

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

export type SendMessage = Omit<MessageSent, 'type' | 'change'> & {
  readonly type: 'SendMessage';
  readonly standing: (typeof conversationStatuses)[number];
  /** The recipients who have not written in the conversation. Only the gateway's rate limits use this. */
  readonly silentRecipients?: readonly UserId[];
  /** The group's other founders. They replace `to` in the fingerprint, so that a retry is recognized after the members have changed. */
  readonly founders?: readonly UserId[];
};

const rejections = ['message-empty', 'message-too-long', 'message-not-found', 'conversation-closed'] as const;
type Rejection = (typeof rejections)[number];

const sendMessage: CommandDefinition<SendMessage, MessagesState, Rejection> = {
  type: 'SendMessage',
  rateLimit: { charges: messageCharges },
  format: 6,
  parse({ to, media = [], contentWarning, sensitive, inReplyTo, conversationId, founders, remote, ...body }) {
    const messageId = parseString(body['messageId'], parseMessageId);
    const text = parseString(body['text'], storableText);
    const standing = parseStanding(body['standing']);
    if (!messageId || text === undefined || !standing || !areOtherMembers(to)) return undefined;
    if ((to.length === 0 && standing !== 'closed') || (founders !== undefined && !areUserIds(founders))) return undefined;
    if (!Array.isArray(media) || !media.every(isImage) || !(remote || isWithinMediaLimits(media, limits.mediaPerMessageMax)))
      return undefined;
    const details: unknown = { contentWarning, sensitive, inReplyTo, conversationId, remote };
    if (!areMessageDetails(details) || !areStorable(details)) return undefined;
    return {
      type: 'SendMessage',
      messageId,
      to,
      text,
      standing,
      ...(founders && { founders }),
      ...(media.length > 0 && { media }),
      ...pickMessageDetails(details),
    };
  },
  // `inReplyTo` is left out because released versions did not include it, and their fingerprints are stored.
  fingerprintFields: ({ to, founders = to, text, media = [], contentWarning = '', sensitive = false }) => [
    founders.toSorted(),
    text,
    ...media.map(({ id, description = null }) => [id, description]),
    ...(contentWarning || sensitive ? [contentWarning, sensitive] : []),
  ],
  conflictKey: ({ messageId }) => messageId,
  decide({ messageId, to, text, media, standing, ...details }, state) {
    if (standing === 'closed') return reject('conversation-closed');
    if (!details.remote && isTooLong(text)) return reject('message-too-long');
    if (!media && !isVisible(text)) return reject('message-empty');
    if (hasSent(state, messageId)) return accept();
    return accept({ type: 'MessageSent', messageId, to, text, ...(media && { media }), ...pickMessageDetails(details) });
  },
  replyFields: replyWithMessageId,
};

const isTooLong = (text: string): boolean =>
  Buffer.byteLength(text) > limits.postBytesMax || isLongerThan(text, limits.messageGraphemesMax);

const deleteMessage = defineCommand('DeleteMessage', {
  rateLimit: 'unlimited',
  format: 6,
  fields: { messageId: field.id(parseMessageId), byOperator: field.flag },
  fingerprint: ['messageId'],
  conflictKey: ({ messageId }) => messageId,
  decide({ messageId }, state: MessagesState) {
    if (state.messages?.has(messageId)) return accept({ type: 'MessageDeleted', messageId });
    return hasSent(state, messageId) ? accept() : reject('message-not-found');
  },
});

const likeMessage = defineCommand('LikeMessage', {
  format: 7,
  fields: { messageId: field.id(parseMessageId), senderId: field.userId },
  fingerprint: ['messageId'],
  conflictKey: ({ messageId }) => messageId,
  decide: ({ messageId, senderId }, state: MessagesState) =>
    state.likedMessages?.has(messageId) ? accept() : accept({ type: 'MessageLiked', messageId, senderId }),
});

const unlikeMessage = defineCommand('UnlikeMessage', {
  format: 7,
  fields: { messageId: field.id(parseMessageId) },
  fingerprint: ['messageId'],
  conflictKey: ({ messageId }) => messageId,
  decide: ({ messageId }, state: MessagesState) =>
    state.likedMessages?.has(messageId) ? accept({ type: 'MessageUnliked', messageId }) : accept(),
});

export function hasSent(state: MessagesState, id: string): boolean {
  return Boolean(state.messages?.has(id) || state.deletedMessages?.has(id));
}

export function replyWithMessageId(
  { messageId }: Pick<SendMessage, 'messageId'>,
  recorded: readonly DomainEvent[],
): { messageId: MessageId } {
  return { messageId: recorded.find((event) => event.type === 'MessageSent')?.messageId ?? messageId };
}

export function parseStanding(value: unknown): SendMessage['standing'] | undefined {
  return conversationStatuses.find((each) => each === value);
}

export function messageCharges(
  { to, standing, silentRecipients = to }: Pick<SendMessage, 'to' | 'standing' | 'silentRecipients'>,
  sender: UserId,
): Charge[] {
  const mentions = standing === 'answered' ? [] : [createCharge('mentions', sender, to.length)];
  return [createCharge('messages', sender), ...mentions, ...silentRecipients.map((recipient) => directCharge(sender, recipient))];
}

function areStorable({ contentWarning = '', inReplyTo, conversationId }: MessageDetails): boolean {
  if (conversationId !== undefined && !parseConversationId(conversationId)) return false;
  return contentWarning.length <= limits.postBytesMax && isStorable(contentWarning) && (inReplyTo === undefined || isTimedId(inReplyTo));
}

export function areOtherMembers(ids: unknown): ids is UserId[] {
  return areUserIds(ids) && ids.length < limits.conversationPeopleMax;
}

function areUserIds(ids: unknown): ids is UserId[] {
  return Array.isArray(ids) && ids.every((id) => parseString(id, parseUserId));
}

const handlers: EventHandlers<MessagesState> = {
  MessageSent(state, { messageId, change }) {
    // Nobody can delete the line that shows who joined or left.
    if (!changesMembers(change)) (state.messages ??= new IdSet()).add(messageId);
  },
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
