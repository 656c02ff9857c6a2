import type { Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';

/**
 * SQL condition: the post or message is in a channel, or its author has kept their account local from before it until now. No other server
 * knows it, so none may learn its id, not even from a retraction. This still holds after it was deleted.
 */
export function keptLocal(id: string): string {
  return `exists (select from (
      select owner_id as author, place, channel_id from ${live}.entries where post_id = ${id} and not reposted
      union all select sender, place, null from ${live}.sent_messages where sent_messages.id = ${id}) written
    where channel_id is not null
      or exists (select from ${live}.privacy where privacy.user_id = author and choice = 'localOnly' and privacy.place < written.place))`;
}

export async function isKeptLocal(db: Queryable, id: string): Promise<boolean> {
  return (await db.query({ name: 'is-kept-local', text: `select where ${keptLocal('$1::uuid')}`, values: [id] })).length > 0;
}
