import type { UserId } from '../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';

// A remote group, such as a Lemmy community, reposts what its members write. Its earlier posts cannot become reposts here, because a repost is
// always new in timelines. They are listed in a table instead, and are shown by their dates, like the fetched posts of a person.

/** Selects `posts.*` for the fetched posts that `group` lists and has not reposted here. `condition` may use `created_at` and `place`. */
export const selectCommunityPosts = (group: string, condition: string): string => `
  select posts.* from (select post_id, created_at from starling.group_posts where group_id = ${group}) listed join ${live}.posts on id = post_id
  where history and not exists (select from ${live}.reposts where reposts.user_id = ${group} and reposts.post_id = posts.id)
    and exists (select from (select listed.created_at, posts.place) dated where ${condition})`;

export async function addCommunityPost(db: Queryable, groupId: UserId, postId: PostId): Promise<boolean> {
  const text = `insert into starling.group_posts select $1, id, created_at from ${live}.posts where id = $2 and not closed
    on conflict do nothing returning 1`;
  return (await db.query({ text, values: [groupId, postId] })).length > 0;
}

export async function removeCommunityPost(db: Queryable, groupId: UserId, postId: PostId): Promise<void> {
  await db.query({ text: 'delete from starling.group_posts where group_id = $1 and post_id = $2', values: [groupId, postId] });
}

/** Replaces the featured posts of a group. */
export async function setCommunityPins(db: Queryable, groupId: UserId, postIds: readonly PostId[]): Promise<void> {
  for (const postId of postIds) await addCommunityPost(db, groupId, postId);
  await db.query({
    text: `update starling.group_posts set pin = array_position($2::uuid[], post_id)
      where group_id = $1 and (pin is not null or post_id = any($2::uuid[]))`,
    values: [groupId, plainArray(postIds)],
  });
}
