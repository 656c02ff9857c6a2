import type { UserId } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import type { MessageId } from '../../../messaging/direct-messages/events.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { wrap } from '../documents/content.ts';
import { isWrittenHere, type Publisher } from '../../delivery/outbox/publisher.ts';
import { findObjectUri } from '../../stores/objects/queries.ts';
import { findRecipients, writeMessage } from '../documents/message.ts';

interface MessageJob {
  readonly type: 'Create' | 'Delete';
  readonly messageId: MessageId;
}

/** Other servers have no groups: they get a group's messages, but not its name or the changes of its members. */
export const messagePublisher: Publisher<MessageJob> = {
  name: 'message',
  variesByHost: true,
  collect({ event, user: sender, time }, { database }) {
    if (event.type === 'MessageSent' && !event.change && isWrittenHere(event.messageId, time))
      return findRecipients(database, event.messageId).then((to) => ({
        sender,
        job: { type: 'Create', messageId: event.messageId },
        topic: event.messageId,
        messageId: event.messageId,
        to,
      }));
    if (event.type !== 'MessageDeleted') return undefined;
    const text = `select user_id from ${live}.sent_messages sent join ${live}.conversations on conversations.id = sent.conversation
      where sent.id = $1 and (sent.people is null or user_id::text = any(sent.people))`;
    return database.query<{ user_id: UserId }>({ text, values: [event.messageId] }).then((rows) => ({
      sender,
      job: { type: 'Delete', messageId: event.messageId },
      topic: event.messageId,
      to: rows.map((row) => row.user_id),
      isRetraction: true,
    }));
  },
  async write({ type, messageId }, { services, context, host }) {
    if (type === 'Delete') {
      const id = await findObjectUri(services, messageId);
      return id === undefined ? undefined : { activity: { type, object: { id, type: 'Tombstone' } } };
    }
    const note = await writeMessage(services, viewerOf(context), messageId, host);
    return note && { activity: wrap(type, note) };
  },
};
