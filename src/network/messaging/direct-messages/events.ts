import { hash } from 'node:crypto';
import { defineEvent, isId, isText } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { isTimedId, type UserId } from '../../../events/ids.ts';
import type { Branded } from '../../../platform/branded.ts';
import { isRecord } from '../../../platform/json.ts';
import { removedRows } from '../../model/declarations/loss-rule.ts';
import { eraseImage, hasClips, isImage, isErasedImage, type Image } from '../../model/values/image.ts';
import { postTime, type PostId } from '../../model/values/post-id.ts';
import { isGroupChange, changesMembers, type GroupChange } from '../groups/change.ts';
import { keepDepartures } from '../groups/recovery.ts';
import { isRemoteOrigin, type RemoteContent } from '../../model/values/remote.ts';
import { repeatEnding } from '../../model/declarations/withdrawal.ts';

// Messages have events and tables of their own, so that no timeline, search or count can show one by mistake.

export type MessageDetails = {
  readonly contentWarning?: string;
  /** Clients hide the images until the reader reveals them. */
  readonly sensitive?: true;
  /** The message or post that the sender replied to. */
  readonly inReplyTo?: MessageId | PostId;
  /** Needed if the id does not follow from the sender and `to`. Read it with `conversationOf`. */
  readonly conversationId?: ConversationId;
  readonly change?: GroupChange;
  readonly remote?: RemoteContent;
};

/** `to` lists the other members of the conversation as the sender knew them, including those who will not receive the message. */
export type MessageSent = {
  readonly type: 'MessageSent';
  readonly messageId: MessageId;
  readonly to: readonly UserId[];
  readonly text: string;
  readonly media?: readonly Image[];
} & MessageDetails;

export const messageKey = ({ messageId }: { readonly messageId: string }) => `message ${messageId}`;

export const messageEvents = {
  // Version 2 may have details after the images. Version 3 may remove a member from a group.
  MessageSent: defineEvent<MessageSent, [MessageId, readonly UserId[], string, ...(Image | MessageDetails)[]]>({
    version: 3,
    generation: 6,
    personal: ['text', 'media', 'contentWarning', 'remote'],
    affects: ['subscriptions'],
    ifUndone: keepDepartures,
    ifLost: {
      recreate: [
        `with departed as (
            select * from (select distinct on (conversation, user_id) * from live.group_members order by conversation, user_id, place desc) a
            where not is_member and not exists (select from rebuilt.group_members b
              where (b.conversation, b.user_id) = (a.conversation, a.user_id) and b.place >= a.place and not b.is_member))
          select user_id as owner, overlay(gen_random_uuid()::text placing left(message_id::text, 15) from 1) as "messageId", '' as text,
            conversation as "conversationId", '{"kind": "leave"}'::json as change,
            (select array_remove(people, user_id::text) from live.sent_messages where id = message_id) as "to"
          from departed`,
      ],
    },
    redaction: {
      rules: [
        {
          fields: ['text', 'media', 'contentWarning', 'remote'],
          until: messageKey,
          repair: ({ messageId, text, media = [], change }) =>
            !changesMembers(change) && text === '' && media.every(isErasedImage) && { type: 'MessageDeleted', messageId },
          redact: ({ media, contentWarning: _warning, remote: _remote, ...message }) => ({
            ...message,
            text: '',
            ...(media && { media: media.map(eraseImage) }),
          }),
        },
      ],
    },
    oldest(event) {
      if (event.change?.kind === 'remove') return { version: 3, generation: 6 };
      return pickMessageDetails(event) || hasClips(event.media) ? { version: 2, generation: 5 } : { version: 1, generation: 4 };
    },
    toFields(event) {
      const details = pickMessageDetails(event);
      return [event.messageId, event.to, event.text, ...(event.media ?? []), ...(details ? [details] : [])];
    },
    fits: ([messageId, to, text, ...rest]) =>
      isId(messageId) &&
      Array.isArray(to) &&
      to.every(isId) &&
      isText(text) &&
      (areMessageDetails(rest.at(-1)) ? rest.slice(0, -1) : rest).every(isImage),
    fromFields([messageId, to, text, ...rest]) {
      const media = rest.filter(isImage);
      return { type: 'MessageSent', messageId, to, text, ...(media.length > 0 && { media }), ...rest.find(areMessageDetails) };
    },
    upcasters: { 1: (fields) => fields, 2: (fields) => fields },
  }),

  MessageDeleted: defineEvent('MessageDeleted', {
    generation: 4,
    fields: { messageId: field.id(parseMessageId) },
    affects: ['subscriptions'],
    ifUndone: repeatEnding('message deletion', 'MessageSent', 'messageId'),
    ifLost: { recreate: [removedRows('messages', 'sender as owner, id as "messageId"')] },
    redaction: { ends: messageKey },
  }),

  MessageLiked: defineEvent('MessageLiked', {
    generation: 5,
    fields: { messageId: field.id(parseMessageId), senderId: field.userId },
    affects: ['subscriptions'],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),

  MessageUnliked: defineEvent('MessageUnliked', {
    generation: 5,
    fields: { messageId: field.id(parseMessageId) },
    affects: ['subscriptions'],
    ifUndone: repeatEnding('removed like', 'MessageLiked', 'messageId'),
    ifLost: 'harmless',
    redaction: { placeholder: true },
  }),
};

/** Picks the details out of an event or command. Returns undefined if it has none. */
export function pickMessageDetails({
  contentWarning,
  sensitive,
  inReplyTo,
  conversationId,
  change,
  remote,
}: MessageDetails): MessageDetails | undefined {
  if (!contentWarning && !sensitive && !inReplyTo && !conversationId && !change && !remote) return undefined;
  return {
    ...(contentWarning && { contentWarning }),
    ...(sensitive && { sensitive }),
    ...(inReplyTo && { inReplyTo }),
    ...(conversationId && { conversationId }),
    ...(change && { change }),
    ...(remote && { remote }),
  };
}

export function areMessageDetails(value: unknown): value is MessageDetails {
  if (!isRecord(value)) return false;
  const { contentWarning = '', sensitive = true, inReplyTo, conversationId, change, remote, ...unknown } = value;
  if (remote !== undefined && !isRemoteOrigin(remote)) return false;
  if ((conversationId !== undefined && !isId(conversationId)) || (change !== undefined && !isGroupChange(change))) return false;
  return isText(contentWarning) && sensitive === true && (inReplyTo === undefined || isId(inReplyTo)) && Object.keys(unknown).length === 0;
}

/** UUIDv7. */
export type MessageId = Branded<string, 'MessageId'>;

export function parseMessageId(text: string): MessageId | undefined {
  return isTimedId(text) ? (text as MessageId) : undefined;
}

/** Imported messages keep their original date, as posts do. */
export const messageTime = (id: MessageId, committedAt: number): number => postTime(id as string as PostId, committedAt);

/** Reports and moderation decisions store a message id in their post id field. */
export const asReported = (id: MessageId) => id as string as PostId;

export type ConversationId = Branded<string, 'ConversationId'>;

/**
 * The id is derived from the first members, so users who start a conversation concurrently get the same one. Read markers are stored under it, so
 * the derivation must never change.
 */
export function conversationIdOf(members: readonly UserId[]): ConversationId {
  return hashToId(members.toSorted().join(' '));
}

/** The id of the next conversation between a group's founders, after it was named or its membership has changed. */
export const successorIdOf = (id: ConversationId): ConversationId => hashToId(`after ${id}`);

export function conversationOf({ conversationId, to }: MessageSent, sender: UserId): ConversationId {
  return conversationId ?? conversationIdOf([sender, ...to]);
}

function hashToId(text: string): ConversationId {
  return hash('sha256', text).replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5') as ConversationId;
}

export function parseConversationId(text: string): ConversationId | undefined {
  return /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/.test(text) ? (text as ConversationId) : undefined;
}
