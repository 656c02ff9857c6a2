import type { UserId } from '../../../../events/ids.ts';
import { positionParameter } from '../../../../events/position.ts';
import { toIsoTime } from '../../../../platform/iso-time.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import { isLocalOnly } from '../../../identity/privacy/reach.ts';
import { hasChosen } from '../../../identity/privacy/table.ts';
import type { MessageId } from '../../../messaging/direct-messages/events.ts';
import { findMessage, type MessageRow } from '../../../messaging/direct-messages/queries/messages.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { writeContent } from './content.ts';
import type { Document } from '../../protocol/document.ts';
import { objectUri } from '../../protocol/local-uris.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';
import { resolveNamesAmong } from '../../../model/html/mentions.ts';

/** Writes a local user's direct message, if `reader` has it. It is addressed to those who received it. `host` is the server that gets it. */
export async function writeMessage(
  services: FederatingServices,
  reader: UserId,
  id: MessageId,
  host: string,
): Promise<Document | undefined> {
  const message = await findMessage(services, reader, id);
  if (message === undefined || message.remote || message.change || (await isLocalOnly(services, message.sender.id))) return undefined;
  const { users } = contextFor(services, null).loaders;
  const recipients = await findRecipients(services.database, id);
  const addressees = (await Promise.all(recipients.map((user) => users.load(user)))).filter((user) => user !== null);
  return {
    ...(await writeContent(services, {
      ...message,
      author: message.sender,
      audience: 'direct',
      addressees,
      resolvedNames: await resolveNamesAmong(services, message.text, addressees),
    })),
    id: objectUri(services.federation.origin, id),
    published: toIsoTime(message.createdAt),
    inReplyTo: await findParentUri(services.database, message, recipients, host),
  };
}

export async function findRecipients(db: Queryable, id: MessageId): Promise<UserId[]> {
  const text = `select user_id from ${live}.deliveries where message_id = $1 and user_id <> sender and not ${hasChosen('deliveries.user_id', 'localOnly')}`;
  return (await db.query<{ user_id: UserId }>({ name: 'federated-recipients', text, values: [id] })).map((row) => row.user_id);
}

/** The earlier messages among which a parent is sought. */
const lookBackMax = 200;

/**
 * Other servers show a conversation as a thread. Misskey drops a message whose parent it lacks, and shows a message to its parent's author. The
 * parent is therefore something that a recipient on that server wrote: what the sender replied to, or else the latest such message.
 */
async function findParentUri(db: Queryable, message: MessageRow, recipients: readonly UserId[], host: string): Promise<string | undefined> {
  const { sender, conversationId, position, inReplyTo } = message;
  const [parent] = await db.query<{ uri: string }>({
    text: `select object.uri from (select $4::uuid as id, $3::bigint as place union all (select message_id, place from ${live}.deliveries
        where user_id = $1 and conversation = $2 and place < $3 order by place desc limit ${lookBackMax})) candidate,
      lateral (select uri, author_id from ${live}.remote_objects where id = candidate.id offset 0) object
      where author_id in (select user_id from ${live}.remote_actors where user_id = any($5::uuid[]) and server = $6)
      order by candidate.place desc limit 1`,
    values: [sender.id, conversationId, positionParameter(position), inReplyTo, plainArray(recipients), host],
  });
  return parent?.uri;
}
