import type { UserId } from '../../../../events/ids.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { hasChosen } from '../../../identity/privacy/table.ts';
import type { ConversationRow } from './conversations.ts';

/** The last message delivered to user `$1` in conversation `$2`, up to position `$3`. This prevents marking future messages. */
const lastDelivery = `(select max(place) as place from ${live}.deliveries where user_id = $1 and conversation = $2 and ($3::bigint is null or place <= $3)) last`;

/** The marker never moves back. Returns the users who may learn of the change, or none if nothing changed. */
export async function markRead(database: Queryable, user: UserId, conversation: ConversationRow, upTo: string | null): Promise<UserId[]> {
  const [moved] = await database.query<{ shown: boolean | null }>({
    name: 'mark-conversation-read',
    text: `insert into starling.conversation_marks as marks (user_id, conversation, read, shown)
      select $1::uuid, $2::uuid, place, case when not ($4 or ${hasChosen('$1', 'hidesReadMarks')}) then place end from ${lastDelivery}
      on conflict (user_id, conversation) do update set read = excluded.read, shown = greatest(marks.shown, excluded.shown)
        where excluded.read > coalesce(marks.read, 0)
      returning shown = read as shown`,
    values: [user, conversation.id, upTo, conversation.isRequest],
  });
  return moved ? [user, ...(moved.shown ? conversation.reachable : [])] : [];
}
