import type { UserId } from '../../../events/ids.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';

/** Each user's pinned posts, most recently pinned first, or the featured posts of a remote group. */
export async function findPins(db: Queryable, users: readonly UserId[]): Promise<PostId[][]> {
  const found = await db.query<{ posts: PostId[] }>({
    name: 'pins',
    text: `select array(select post_id::text from ${live}.pins where user_id = owner.id order by place desc)
        || array(select post_id::text from starling.group_posts where group_id = owner.id and pin is not null order by pin) as posts
      from unnest($1::uuid[]) with ordinality as owner (id, number) order by number`,
    values: [plainArray(users)],
  });
  return found.map(({ posts }) => posts);
}
