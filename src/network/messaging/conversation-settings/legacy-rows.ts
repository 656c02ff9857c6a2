import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/live-schema.ts';
import type { RowMigration } from '../../model/row-migration/row-migration.ts';
import { sendMigrationCommand } from '../../model/row-migration/send-migration-command.ts';
import type { ConversationId } from '../direct-messages/events.ts';
import type { ConversationRow } from '../direct-messages/queries/conversations.ts';
import { lastDelivery } from '../direct-messages/queries/marks.ts';
import type { ConversationSettings } from './commands.ts';

const hasSettings = '(muted or archived is not null)';

/** The archived message is usually found through its delivery. A deleted one takes a search through the members' messages. */
const selectSettings = `select conversation as "conversationId", muted, case when archived is not null then coalesce(
    (select message_id from ${live}.deliveries delivery
      where (delivery.user_id, delivery.conversation, delivery.place) = (marks.user_id, marks.conversation, marks.archived)),
    (select sent.id from ${live}.conversations mine join ${live}.sent_messages sent on sent.sender = any(mine.people::uuid[])
      where (mine.user_id, mine.id) = (marks.user_id, marks.conversation) and sent.place = marks.archived)) end as "archivedUpTo"
  from starling.conversation_marks marks where user_id = $1 and ${hasSettings}`;

export const conversationsMigration: RowMigration = {
  description: 'muted and archived conversations',
  selectKeys: `select user_id as key from starling.conversation_marks where ${hasSettings}`,
  async record(services, userId) {
    for (const row of await services.database.query<ConversationSettings>({ text: selectSettings, values: [userId] }))
      await sendMigrationCommand(services, userId, { type: 'MigrateConversation', ...row, byOperator: true }, row.conversationId);
  },
  clear: `update starling.conversation_marks set muted = false, archived = null where user_id = any($1) and ${hasSettings}`,
};

export async function archiveInRow(database: Queryable, user: UserId, id: ConversationId, upTo: string | null): Promise<void> {
  await database.query({
    text: `insert into starling.conversation_marks as marks (user_id, conversation, archived) select $1::uuid, $2::uuid, place from ${lastDelivery}
      on conflict (user_id, conversation) do update set archived = greatest(marks.archived, excluded.archived)`,
    values: [user, id, upTo],
  });
}

export async function unarchiveInRow(database: Queryable, user: UserId, id: ConversationId): Promise<void> {
  await database.query({
    text: 'update starling.conversation_marks set archived = null where (user_id, conversation) = ($1, $2)',
    values: [user, id],
  });
}

/** Also clears an outdated archive marker, so that muting does not hide a conversation that has had new messages since it was archived. */
export async function muteInRow(database: Queryable, user: UserId, { id, place }: ConversationRow, muted: boolean): Promise<void> {
  await database.query({
    text: `insert into starling.conversation_marks as marks (user_id, conversation, muted) values ($1, $2, $3)
      on conflict (user_id, conversation) do update set muted = $3, archived = case when marks.archived >= $4 then marks.archived end
        where marks.muted <> $3`,
    values: [user, id, muted, place],
  });
}
