import type { UserId } from '../../../../events/ids.ts';
import { positionParameter } from '../../../../events/position.ts';
import { toIsoTime } from '../../../../platform/iso-time.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { isLocalOnly } from '../../../identity/privacy/reach.ts';
import { hasChosen } from '../../../identity/privacy/table.ts';
import type { MessageId } from '../../../messaging/direct-messages/events.ts';
import { findMessage, type MessageRow } from '../../../messaging/direct-messages/queries/messages.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { writeContent } from './content.ts';
import { keptLocal } from '../../stores/objects/kept-local.ts';
import { findObjectUri } from '../../stores/objects/queries.ts';
import type { Document } from '../../protocol/document.ts';
import { objectUri } from '../../protocol/local-uris.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';

/** Writes a local user's direct message, if `reader` has it. It is addressed to those who received it. */
export async function writeMessage(services: FederatingServices, reader: UserId, id: MessageId): Promise<Document | undefined> {
  const message = await findMessage(services, reader, id);
  if (message === undefined || message.remote || message.change || (await isLocalOnly(services, message.sender.id))) return undefined;
  const { users } = contextFor(services, null).loaders;
  const addressees = await Promise.all((await findRecipients(services.database, id)).map((user) => users.load(user)));
  const parentId = message.inReplyTo ?? (await findPrevious(services.database, message));
  return {
    ...(await writeContent(services, {
      ...message,
      author: message.sender,
      audience: 'direct',
      addressees: addressees.filter((user) => user !== null),
    })),
    id: objectUri(services.federation.origin, id),
    published: toIsoTime(message.createdAt),
    inReplyTo: parentId && (await findObjectUri(services, parentId)),
  };
}

export async function findRecipients(db: Queryable, id: MessageId): Promise<UserId[]> {
  const text = `select user_id from ${live}.deliveries where message_id = $1 and user_id <> sender and not ${hasChosen('deliveries.user_id', 'localOnly')}`;
  return (await db.query<{ user_id: UserId }>({ name: 'federated-recipients', text, values: [id] })).map((row) => row.user_id);
}

/** Other servers show a conversation as a thread, so each message replies to the one before it. Changes of a group are not sent. */
async function findPrevious(db: Queryable, { sender, conversationId, position }: MessageRow): Promise<MessageId | undefined> {
  const text = `select message_id from ${live}.deliveries where user_id = $1 and conversation = $2 and place < $3
    and not ${keptLocal('deliveries.message_id')}
    and exists (select from ${live}.messages where id = message_id and change is null offset 0) order by place desc limit 1`;
  return (await db.query<{ message_id: MessageId }>({ text, values: [sender.id, conversationId, positionParameter(position)] }))[0]
    ?.message_id;
}
