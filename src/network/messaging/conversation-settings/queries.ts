import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { ConversationId, MessageId } from '../direct-messages/events.ts';

/** SQL for the position and id of the last archived message. `key` is SQL for a user id and a conversation id. */
const selectArchiveMarker = (key: string): string => `select sent.place, sent.id
  from ${live}.archived_conversations archive join ${live}.sent_messages sent on sent.id = archive.message_id
  where (archive.user_id, archive.conversation) = (${key})`;

const isMuted = (key: string): string =>
  `exists (select from ${live}.muted_conversations mute where (mute.user_id, mute.conversation) = (${key}))`;

export async function findArchiveMarker(db: Queryable, user: UserId, id: ConversationId): Promise<MessageId | undefined> {
  const [found] = await db.query<{ id: MessageId }>({ text: selectArchiveMarker('$1, $2'), values: [user, id] });
  return found?.id;
}

/** The last message that was delivered up to the position `upTo`, unless it is archived already. */
export async function findMessageToArchive(
  db: Queryable,
  user: UserId,
  id: ConversationId,
  upTo: string | null,
): Promise<MessageId | undefined> {
  const [found] = await db.query<{ id: MessageId }>({
    text: `select message_id as id from ${live}.deliveries where user_id = $1 and conversation = $2 and ($3::bigint is null or place <= $3)
      and place > coalesce((select place from (${selectArchiveMarker('$1, $2')}) marker), 0) order by place desc limit 1`,
    values: [user, id, upTo],
  });
  return found?.id;
}

/** `outdatedMarker` is the last archived message, unless the archive includes the position `latest`. */
export async function findMuteState(db: Queryable, user: UserId, id: ConversationId, latest: string | null) {
  const [found] = await db.query<{ muted: boolean; outdatedMarker: MessageId | null }>({
    text: `select ${isMuted('$1, $2')} as muted,
      (select id from (${selectArchiveMarker('$1, $2')}) marker where (place >= $3) is not true) as "outdatedMarker"`,
    values: [user, id, latest],
  });
  return found!;
}
