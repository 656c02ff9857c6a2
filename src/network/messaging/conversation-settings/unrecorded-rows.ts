import { live } from '../../model/sql/live-schema.ts';
import type { UnrecordedRows } from '../../model/unrecorded-rows/unrecorded-rows.ts';
import { sendRowCommand } from '../../model/unrecorded-rows/send-command.ts';
import type { ConversationSettings } from './commands.ts';

const hasSettings = '(muted or archived is not null)';

/** The archived message is usually found through its delivery. A deleted one takes a search through the members' messages. */
const selectSettings = `select conversation as "conversationId", muted, case when archived is not null then coalesce(
    (select message_id from ${live}.deliveries delivery
      where (delivery.user_id, delivery.conversation, delivery.place) = (marks.user_id, marks.conversation, marks.archived)),
    (select sent.id from ${live}.conversations mine join ${live}.sent_messages sent on sent.sender = any(mine.people::uuid[])
      where (mine.user_id, mine.id) = (marks.user_id, marks.conversation) and sent.place = marks.archived)) end as "archivedUpTo"
  from starling.conversation_marks marks where user_id = $1 and ${hasSettings}`;

export const unrecordedConversations: UnrecordedRows = {
  description: 'muted and archived conversations',
  selectKeys: `select user_id as key from starling.conversation_marks where ${hasSettings}`,
  async record(services, userId) {
    for (const row of await services.database.query<ConversationSettings>({ text: selectSettings, values: [userId] }))
      await sendRowCommand(services, userId, { type: 'MigrateConversation', ...row, byOperator: true }, row.conversationId);
  },
  clear: `update starling.conversation_marks set muted = false, archived = null where user_id = any($1) and ${hasSettings}`,
};
