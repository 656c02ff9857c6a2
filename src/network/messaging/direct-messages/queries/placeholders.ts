import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { ConversationId } from '../events.ts';
import { wasDelivered } from './rules.ts';

/** The positions of the newest messages that the viewer lost when their senders' accounts were deleted. */
export async function findDeletedAccountMessages(database: Queryable, viewer: UserId, id: ConversationId): Promise<string[]> {
  const found = await database.query<{ place: string }>({
    name: 'messages of deleted accounts',
    text: `select sent.place from ${live}.conversations mine,
        lateral (select unnest(mine.people::uuid[]) union select user_id from ${live}.group_members where conversation = mine.id) person (id),
        lateral (select place from ${live}.absences where user_id = person.id and state <> 'suspended' offset 0) deletion,
        lateral (select * from ${live}.sent_messages where conversation = mine.id and removed = deletion.place
          order by place desc limit ${limits.pageSizeMax}) sent
      where (mine.user_id, mine.id) = ($1, $2) and ${wasDelivered} order by sent.place desc limit ${limits.pageSizeMax}`,
    values: [viewer, id],
  });
  return found.map(({ place }) => place);
}
