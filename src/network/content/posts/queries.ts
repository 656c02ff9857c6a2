import type { PostId } from '../../model/values/post-id.ts';
import type { LogId, UserId } from '../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { isBlocked, hiddenFrom } from '../../visibility/accounts-sql.ts';
import {
  postColumns,
  postCountColumns,
  postCounts,
  postRow,
  type PostAndAuthorCounts,
  type PostColumns,
  type PostCountColumns,
  type PostRow,
} from '../../model/rows/post-row.ts';
import {
  userColumns,
  userCountColumns,
  userCounts,
  userRow,
  type UserColumns,
  type UserCountColumns,
  type UserRow,
} from '../../model/rows/user-row.ts';
import { live } from '../../model/sql/live-schema.ts';
import { canViewPost, passesMutesAndBlocks } from '../../visibility/sql.ts';
import { sharedStatement } from '../../model/sql/shared-statement.ts';
import type { PostLookup } from '../../model/rows/viewer-state.ts';

/** Returns one result per lookup, with null for a post that does not exist or that its viewer may not see. */
export async function findPosts(db: Queryable, logId: LogId, lookups: readonly PostLookup[]): Promise<(PostRow | null)[]> {
  const found = await db.query<PostColumns & { number: string }>({
    name: 'posts',
    text: visiblePostsSql,
    values: [plainArray(lookups.map(({ id }) => id)), plainArray(lookups.map(({ viewer }) => viewer))],
  });
  const posts = lookups.map((): PostRow | null => null);
  for (const columns of found) posts[Number(columns.number) - 1] = postRow(logId, columns);
  return posts;
}

/** `offset 0` forces one index lookup per post. On a site with a few thousand posts, PostgreSQL would otherwise read and hash them all. */
const visiblePostsSql = `
  select wanted.number, ${postColumns} from unnest($1::uuid[], $2::uuid[]) with ordinality as wanted (id, viewer, number)
  cross join lateral (select * from ${live}.posts where id = wanted.id offset 0) post
  cross join lateral (select * from ${live}.users where id = post.author_id offset 0) users where ${canViewPost('wanted.viewer', 'post')}`;

export async function findPostCounts(db: Queryable, ids: readonly PostId[]): Promise<ReadonlyMap<PostId, PostAndAuthorCounts>> {
  const found = await db.query<PostCountColumns & UserCountColumns & { id: PostId }>({
    name: 'post-counts',
    text: `select post.id, ${postCountColumns}, ${userCountColumns}
      from ${live}.posts post join ${live}.users on users.id = post.author_id where post.id = any($1::uuid[])`,
    values: [plainArray(ids)],
  });
  return new Map(found.map((columns) => [columns.id, { post: postCounts(columns), author: userCounts(columns) }]));
}

/** The users that each post mentions, in text order. Omits users who are inactive or have a block with the viewer. */
export async function findMentions(db: Queryable, viewer: UserId | null, posts: readonly PostId[]): Promise<UserRow[][]> {
  const found = await readMentions(db, { viewer, posts });
  const byPost = posts.map((): UserRow[] => []);
  for (const columns of found) byPost[Number(columns.number) - 1]!.push(userRow(columns));
  return byPost;
}

const readMentions = sharedStatement<UserColumns & { number: string }, 'posts'>(
  'mentions',
  ['posts'],
  `select post.number, ${userColumns} from unnest(asked.posts::uuid[]) with ordinality as post (id, number)
    join ${live}.mentions on mentions.post_id = post.id join ${live}.users on users.user_key = mentions.user_key
    where not ${isBlocked('asked.viewer', 'users.id')}
    order by post.number, mentions.number`,
);

/** Returns those of the posts whose author, parent's author and mentioned users the viewer has neither muted nor blocked. */
export async function findUnmuted(db: Queryable, viewer: UserId, ids: readonly PostId[]): Promise<Set<PostId>> {
  const found = await db.query<{ id: PostId }>({
    name: 'unmuted-posts',
    text: `with ${hiddenFrom('$1')} select id from ${live}.posts where id = any($2::uuid[]) and ${passesMutesAndBlocks('$1')}`,
    values: [viewer, ids],
  });
  return new Set(found.map(({ id }) => id));
}
