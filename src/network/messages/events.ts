import { hash } from 'node:crypto';
import { defineEvent, eventAbout, isId, isText } from '../../events/event-types.ts';
import { isTimedId } from '../../events/ids.ts';
import type { Branded, UserId } from '../../events/ids.ts';
import { isPicture } from '../media/picture.ts';
import type { Picture } from '../media/picture.ts';
import { timeOfPost } from '../posts/events.ts';
import type { PostId } from '../posts/events.ts';

// Messages have events and tables of their own, so that no timeline, search or count can show one by mistake.

/** `to`: all others of the conversation, also those who will not get it. */
export type MessageSent = {
  readonly type: 'MessageSent';
  readonly messageId: MessageId;
  readonly to: readonly UserId[];
  readonly text: string;
  readonly media?: readonly Picture[];
};
export type MessageDeleted = { readonly type: 'MessageDeleted'; readonly messageId: MessageId };

export const messageEvents = {
  MessageSent: defineEvent<MessageSent, [MessageId, readonly UserId[], string, ...Picture[]]>({
    version: 1,
    generation: 4,
    personal: ['text', 'media'],
    toFields: ({ messageId, to, text, media = [] }) => [messageId, to, text, ...media],
    fits: ([messageId, to, text, ...media]) =>
      isId(messageId) && Array.isArray(to) && to.every(isId) && isText(text) && media.every(isPicture),
    fromFields: ([messageId, to, text, ...media]) => ({ type: 'MessageSent', messageId, to, text, ...(media.length > 0 && { media }) }),
  }),

  MessageDeleted: eventAbout<MessageDeleted>('MessageDeleted', 'messageId', 4),
};

/** UUIDv7. */
export type MessageId = Branded<string, 'MessageId'>;

export function parseMessageId(text: string): MessageId | undefined {
  return isTimedId(text) ? (text as MessageId) : undefined;
}

/** One that was imported keeps its date, as a post does. */
export const timeOfMessage = (id: MessageId, recorded: number): number => timeOfPost(id as string as PostId, recorded);

/** Reports and decisions name a message in the field in which they name a post. */
export const asReported = (id: MessageId) => id as string as PostId;

export type ConversationId = Branded<string, 'ConversationId'>;

/** So two who begin at once begin the same conversation. Read marks are kept under it, so it never changes. */
export function conversationIdOf(people: readonly UserId[]): ConversationId {
  return hash('sha256', people.toSorted().join(' ')).replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5') as ConversationId;
}

export function parseConversationId(text: string): ConversationId | undefined {
  return /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/.test(text) ? (text as ConversationId) : undefined;
}
