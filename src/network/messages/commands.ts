import { accept, parsed, reject, storableText } from '../../actors/decider.ts';
import type { Changes, CommandEntry } from '../../actors/decider.ts';
import { IdSet } from '../../actors/id-set.ts';
import { parseUserId } from '../../events/ids.ts';
import type { UserId } from '../../events/ids.ts';
import { limits } from '../../limits.ts';
import { isVisible } from '../../visible-text.ts';
import { fitIntoPost, isPicture } from '../media/picture.ts';
import { parseMessageId } from './events.ts';
import type { MessageId, MessageSent } from './events.ts';
import { isLongerThan } from '../../words/text-length.ts';

export interface MessagesState {
  messages: IdSet | undefined;
  deletedMessages: IdSet | undefined;
}

/**
 * What the gateway found out about the conversation. While it is `unanswered`, the rates for strangers hold. If it is `closed`, only a command that is
 * a repeated one is accepted.
 */
const standings = ['answered', 'unanswered', 'closed'] as const;

type SendMessage = Omit<MessageSent, 'type'> & { readonly type: 'SendMessage'; readonly standing: (typeof standings)[number] };
type DeleteMessage = { readonly type: 'DeleteMessage'; readonly messageId: MessageId };

export const messageRefusals = {
  'message-empty': 'A message needs some text or a picture.',
  'message-too-long': `A message has at most ${limits.messageGraphemesMax} characters, and ${limits.postBytesMax} bytes.`,
  'message-not-found': 'You have no such message.',
  'conversation-closed': 'You cannot write here, because of a block or because the others are gone.',
};
type Refusal = keyof typeof messageRefusals;

const sendMessage: CommandEntry<SendMessage, MessagesState, Refusal> = {
  type: 'SendMessage',
  format: 6,
  parse({ to, media = [], ...body }) {
    const messageId = parsed(body['messageId'], parseMessageId);
    const text = parsed(body['text'], storableText);
    const standing = standings.find((each) => each === body['standing']);
    if (!messageId || text === undefined || !standing || !areOthers(to)) return undefined;
    if (!Array.isArray(media) || !media.every(isPicture) || !fitIntoPost(media)) return undefined;
    return { type: 'SendMessage', messageId, to, text, standing, ...(media.length > 0 && { media }) };
  },
  wish: ({ to, text, media = [] }) => [to.toSorted(), text, ...media.map(({ id, description = null }) => [id, description])],
  topic: ({ messageId }) => messageId,
  decide({ messageId, to, text, media, standing }, state) {
    if (standing === 'closed') return reject('conversation-closed');
    if (Buffer.byteLength(text) > limits.postBytesMax || isLongerThan(text, limits.messageGraphemesMax)) return reject('message-too-long');
    if (!media && !isVisible(text)) return reject('message-empty');
    return hasSent(state, messageId) ? accept() : accept({ type: 'MessageSent', messageId, to, text, ...(media && { media }) });
  },
  made: ({ messageId }, recorded) => ({ messageId: recorded.find((event) => event.type === 'MessageSent')?.messageId ?? messageId }),
};

const deleteMessage: CommandEntry<DeleteMessage, MessagesState, Refusal> = {
  type: 'DeleteMessage',
  format: 6,
  parse(body) {
    const messageId = parsed(body['messageId'], parseMessageId);
    return messageId && { type: 'DeleteMessage', messageId };
  },
  wish: ({ messageId }) => [messageId],
  topic: ({ messageId }) => messageId,
  decide({ messageId }, state) {
    if (state.messages?.has(messageId)) return accept({ type: 'MessageDeleted', messageId });
    return hasSent(state, messageId) ? accept() : reject('message-not-found');
  },
};

export function hasSent(state: MessagesState, id: string): boolean {
  return Boolean(state.messages?.has(id) || state.deletedMessages?.has(id));
}

function areOthers(to: unknown): to is UserId[] {
  return Array.isArray(to) && to.length > 0 && to.length < limits.conversationPeopleMax && to.every((id) => parsed(id, parseUserId));
}

const changes: Changes<MessagesState> = {
  MessageSent: (state, { messageId }) => (state.messages ??= new IdSet()).add(messageId),
  MessageDeleted(state, { messageId }) {
    state.messages?.delete(messageId);
    (state.deletedMessages ??= new IdSet()).add(messageId);
  },
};

export const messages = {
  initial: { messages: undefined, deletedMessages: undefined } as MessagesState,
  rejections: Object.keys(messageRefusals) as Refusal[],
  commands: [sendMessage, deleteMessage],
  changes,
} as const;
