import type { UserId } from '../../../../events/ids.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/live-schema.ts';
import { hasChosen } from '../../../identity/privacy/table.ts';
import type { ConversationRow } from './conversations.ts';
import type { ConversationId } from '../events.ts';

/** The last message delivered to user `$1` in conversation `$2`, up to position `$3`. This prevents marking future messages. */
const last = `(select max(place) as place from ${live}.deliveries where user_id = $1 and conversation = $2 and ($3::bigint is null or place <= $3)) last`;

/** The marker never moves back. Returns the users who may learn of the change, or none if nothing changed. */
export async function markRead(database: Queryable, user: UserId, conversation: ConversationRow, upTo: string | null): Promise<UserId[]> {
  const [moved] = await database.query<{ shown: boolean | null }>({
    name: 'mark-conversation-read',
    text: `insert into starling.conversation_marks as marks (user_id, conversation, read, shown)
      select $1::uuid, $2::uuid, place, case when not ($4 or ${hasChosen('$1', 'hidesReadMarks')}) then place end from ${last}
      on conflict (user_id, conversation) do update set read = excluded.read, shown = greatest(marks.shown, excluded.shown)
        where excluded.read > coalesce(marks.read, 0)
      returning shown = read as shown`,
    values: [user, conversation.id, upTo, conversation.isRequest],
  });
  return moved ? [user, ...(moved.shown ? conversation.reachable : [])] : [];
}

export async function archive(database: Queryable, user: UserId, id: ConversationId, upTo: string | null): Promise<void> {
  await database.query({
    text: `insert into starling.conversation_marks as marks (user_id, conversation, archived) select $1::uuid, $2::uuid, place from ${last}
      on conflict (user_id, conversation) do update set archived = greatest(marks.archived, excluded.archived)`,
    values: [user, id, upTo],
  });
}

/** Also clears an outdated archive marker, so that muting does not hide a conversation that has had new messages since it was archived. */
export async function setMuted(database: Queryable, user: UserId, { id, place }: ConversationRow, muted: boolean): Promise<void> {
  await database.query({
    text: `insert into starling.conversation_marks as marks (user_id, conversation, muted) values ($1, $2, $3)
      on conflict (user_id, conversation) do update set muted = $3, archived = case when marks.archived >= $4 then marks.archived end
        where marks.muted <> $3`,
    values: [user, id, muted, place],
  });
}
