import type { UserId } from '../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import type { RecordId } from '../../content/records/keys.ts';
import { live } from '../../model/sql/live-schema.ts';
import { restrictedToSql } from '../../model/values/audience.ts';
import type { PostId } from '../../model/values/post-id.ts';

/** Returns the posts that these posts reply to or quote, and that these records refer to. The replies and records may have been deleted. */
export async function findTargets(
  db: Queryable,
  posts: readonly PostId[],
  records: readonly { readonly user: UserId; readonly id: RecordId }[],
): Promise<PostId[]> {
  if (posts.length + records.length === 0) return [];
  const found = await db.query<{ id: PostId }>({
    name: 'targets-of-changes',
    text: `select parent_id as id from ${live}.thread_links where post_id = any($1::uuid[])
      union select quoted_id from ${live}.posts where id = any($1::uuid[]) and quoted_id is not null and (${restrictedToSql('posts')}) is null
      union select post_id from unnest($2::uuid[], $3::uuid[]) as wanted (user_id, record_id) join ${live}.record_posts using (user_id, record_id)`,
    values: [plainArray(posts), plainArray(records.map(({ user }) => user)), plainArray(records.map(({ id }) => id))],
  });
  return found.map(({ id }) => id);
}
