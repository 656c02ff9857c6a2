import type { UserId } from '../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { doesFollow, isHidden } from '../../visibility/accounts-sql.ts';
import { isChannelsHistory } from '../../visibility/timelines-sql.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';

/** The post ids of the last `count` edits, oldest first. */
export async function findLastEdited(db: Queryable, count: number): Promise<PostId[]> {
  const found = await db.query<{ id: PostId }>({
    text: `select post_id as id from ${live}.post_edits order by place desc limit $1`,
    values: [count],
  });
  return found.map(({ id }) => id).toReversed();
}

/** Returns the `viewers` who have the post in their home timeline: they, or someone they follow, own or reposted it. */
export async function findViewersWithPostInHome(db: Queryable, post: PostId, viewers: readonly UserId[]): Promise<UserId[]> {
  const found = await db.query<{ id: UserId }>({
    name: 'homes-with',
    text: `select viewer.id from unnest($2::uuid[]) as viewer (id) join ${live}.posts on posts.id = $1
      where not ${isHidden('viewer.id', 'posts.author_id')} and exists (
        select from (select coalesce(posts.channel_id, posts.author_id) as id where not (${isChannelsHistory})
          union all select user_id from ${live}.reposts where post_id = $1 and in_timelines) owner
        where owner.id = viewer.id or ${doesFollow('viewer.id', 'owner.id')})`,
    values: [post, plainArray(viewers)],
  });
  return found.map(({ id }) => id);
}
