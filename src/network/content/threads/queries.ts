import { readPages, type List, type Page, type PageRange } from '../../../projections/pages.ts';
import { entryRows } from '../../model/rows/entry-row.ts';
import type { LogId, UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { PostChannel } from '../../model/values/channel.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { findPosts as readPosts } from '../posts/queries.ts';
import { hiddenFrom } from '../../visibility/accounts-sql.ts';
import { passesFeedRules, isMeantFor, canReadChannel, canViewPost } from '../../visibility/sql.ts';
import { live } from '../../model/sql/live-schema.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { threadOf } from './rules.ts';

const isShown = `${passesFeedRules('$1::uuid')} and ${isMeantFor('$1::uuid')}`;

/** Returns up to `count` ancestors of a post, ending with its parent. The search stops at a deleted or hidden post. */
export async function readAncestors(
  db: Queryable,
  logId: LogId,
  viewer: UserId | null,
  post: PostId,
  count: number,
): Promise<readonly PostRow[]> {
  const found = await db.query<{ id: PostId }>({
    name: 'ancestors',
    text: `
      with recursive ${hiddenFrom('$1::uuid')},
      above (id, number) as (
        select in_reply_to, 1 from ${live}.posts where id = $2
        union all
        select posts.in_reply_to, number + 1 from above join ${live}.posts on posts.id = above.id where number < $3 and ${isShown})
      select posts.id from above join ${live}.posts on posts.id = above.id where ${isShown} order by number desc`,
    values: [viewer, post, count],
  });
  return findPosts(db, logId, viewer, withoutCycle(found, post));
}

/** Imported and remote replies can form a cycle. Each ancestor is kept where it is nearest to the post. */
function withoutCycle(ancestors: readonly { readonly id: PostId }[], post: PostId): PostId[] {
  return [...new Set(ancestors.map(({ id }) => id).toReversed())].filter((id) => id !== post).toReversed();
}

/** Returns the ids of up to `count` ancestors, including deleted ones, ending with the parent. */
export async function readAncestorIds(db: Queryable, post: PostId, count: number): Promise<PostId[]> {
  const found = await db.query<{ id: PostId }>({
    name: 'ids-above',
    text: `
      with recursive above (id, number) as (
        select $1::uuid, 0
        union all
        select (select parent_id from ${live}.thread_links where post_id = above.id and not detached), number + 1 from above where id is not null and number < $2)
      select id from above where id <> $1 order by number desc`,
    values: [post, count],
  });
  return withoutCycle(found, post);
}

/** Includes deleted replies. */
export async function findRestrictedReplies(db: Queryable, posts: readonly PostId[]): Promise<PostId[]> {
  const text = `select post_id as id from ${live}.thread_links where post_id = any($1::uuid[]) and closed`;
  return (await db.query<{ id: PostId }>({ name: 'closed-answers', text, values: [plainArray(posts)] })).map(({ id }) => id);
}

export interface ChannelReader {
  readonly viewerId: UserId | null;
  readonly channel: PostChannel;
}

/** Returns those of the readers who can no longer read their channel. */
export async function findShutOut<Reader extends ChannelReader>(db: Queryable, readers: readonly Reader[]): Promise<Reader[]> {
  if (readers.length === 0) return [];
  const found = await db.query<{ number: number }>({
    name: 'shut-out-readers',
    text: `select number::int from unnest($1::uuid[], $2::uuid[], $3::boolean[]) with ordinality as reader (viewer, channel_id, in_open_channel, number)
      where not ${canReadChannel('reader.viewer', 'reader')}`,
    values: [
      plainArray(readers.map(({ viewerId }) => viewerId)),
      plainArray(readers.map(({ channel }) => channel.id)),
      readers.map(({ channel }) => channel.open === true),
    ],
  });
  return found.map(({ number }) => readers[number - 1]!);
}

/** Returns one thread id per post, in the same order. */
export async function findThreadIds(db: Queryable, posts: readonly PostId[]): Promise<PostId[]> {
  const text = `select ${threadOf('wanted.id')} as id from unnest($1::uuid[]) with ordinality as wanted (id, number) order by number`;
  return (await db.query<{ id: PostId }>({ name: 'thread-ids', text, values: [plainArray(posts)] })).map(({ id }) => id);
}

async function findPosts(db: Queryable, logId: LogId, viewer: UserId | null, ids: readonly PostId[]) {
  if (ids.length === 0) return [];
  const posts = await readPosts(
    db,
    logId,
    ids.map((id) => ({ id, viewer })),
  );
  // A post may have been deleted since its id was read.
  return posts.filter((post) => post !== null);
}

/** Direct replies to the post `owner` that the viewer `$4` may see. */
const directReplies: List = {
  name: 'replies',
  schema: live,
  entries: (condition) => `
    select place, post_id, null::uuid as reposted_by from ${live}.replies
    where parent_id = owner.id and exists (select from ${live}.posts where posts.id = post_id and ${canViewPost('$4::uuid')})
      and ${condition}`,
};

export function readReplies(
  db: Queryable,
  logId: LogId,
  viewer: UserId | null,
  posts: readonly PostId[],
  range: PageRange,
): Promise<Page<PostRow>[]> {
  return readPages(db, logId, directReplies, entryRows, range, posts, [viewer]);
}
