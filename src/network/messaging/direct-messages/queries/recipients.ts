import type { UserId } from '../../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import { isBlocked } from '../../../visibility/accounts-sql.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { joinMembership } from '../../groups/group-sql.ts';
import type { ConversationId, MessageId } from '../events.ts';
import { acceptsMessagesFrom } from '../../../visibility/senders-sql.ts';
import { wasDelivered } from './rules.ts';

interface Readers {
  readonly id: MessageId;
  readonly conversation: ConversationId;
  readonly users: readonly UserId[];
  /** If the message changes a group, all its members. They see the new name or members even if they cannot read the message. */
  readonly members: readonly UserId[];
}

/** A message that a member does not accept reaches their subscription only if the conversation also has accepted messages. */
export async function findReaders(database: Queryable, ids: readonly MessageId[]): Promise<Map<MessageId, Readers>> {
  if (ids.length === 0) return new Map();
  const found = await database.query<Readers>({
    name: 'readers of messages',
    text: `select sent.id, sent.conversation, array(
        select mine.user_id::text from ${live}.conversations mine
        where mine.id = sent.conversation and ${wasDelivered} and not ${isBlocked('mine.user_id', 'sent.sender')}
          and (${acceptsMessagesFrom('mine.user_id', 'sent.sender')}
            or (select place from ${live}.inbox where (user_id, id) = (mine.user_id, mine.id)) > 0)) as users,
        array(select mine.user_id::text from ${live}.group_changes change join ${live}.conversations mine on mine.id = change.conversation
          ${joinMembership} where change.id = sent.id and not membership.has_left
            and (select place from ${live}.inbox where (user_id, id) = (mine.user_id, mine.id)) > 0) as members
      from ${live}.sent_messages sent where sent.id = any($1::uuid[])`,
    values: [plainArray(ids)],
  });
  return new Map(found.map((row) => [row.id, row]));
}

/** Everyone who shares a conversation with these users, even if they never wrote in it. */
export async function findPartners(database: Queryable, users: readonly UserId[]): Promise<UserId[]> {
  if (users.length === 0) return [];
  const found = await database.query<{ user_id: UserId }>({
    // A deleted account has no rows in `conversations`.
    text: `select user_id from ${live}.conversations where id in (
      select id from ${live}.conversations where user_id = any($1::uuid[])
      union select conversation from ${live}.sent_messages where sender = any($1::uuid[]))`,
    values: [plainArray(users)],
  });
  return found.map((row) => row.user_id);
}
