import type { Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { hasCustomAudience } from '../../../model/values/audience.ts';

/**
 * SQL condition: the post has a custom audience, such as a channel, or the author of the post or message has kept their account local
 * from before it until now. No other server knows it, so none may learn its id, not even from a retraction. This still holds after it was
 * deleted.
 */
export function keptLocal(id: string): string {
  return `exists (select from (
      select owner_id as author, place, ${hasCustomAudience('entries')} as is_custom from ${live}.entries where post_id = ${id} and not reposted
      union all select sender, place, false from ${live}.sent_messages where sent_messages.id = ${id}) written
    where is_custom
      or exists (select from ${live}.privacy where privacy.user_id = author and choice = 'localOnly' and privacy.place < written.place))`;
}

export async function isKeptLocal(db: Queryable, id: string): Promise<boolean> {
  return (await db.query({ name: 'is-kept-local', text: `select where ${keptLocal('$1::uuid')}`, values: [id] })).length > 0;
}
