import { readPage, type List, type Page, type PageRange } from '../../../projections/pages.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { entryRows } from '../../model/rows/entry-row.ts';
import { canViewPost } from '../../visibility/sql.ts';
import type { LogId, UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { positionParameter, positionOrNull, unpackPosition, type Position } from '../../../events/position.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { sharedStatement } from '../../model/sql/shared-statement.ts';
import type { ViewerMarks } from '../../model/rows/viewer-state.ts';
import { heart } from '../../../text/emoji.ts';
import type { RepostTime } from '../../model/values/repost-time.ts';

/** Returns one result per post, in the same order. */
export function findViewerReactions(db: Queryable, user: UserId, posts: readonly PostId[]): Promise<ViewerMarks[]> {
  return readViewerReactions(db, { viewer: user, posts });
}

const viewerHasRowIn = (table: string) =>
  `exists (select from ${live}.${table} where user_id = asked.viewer and post_id = post.id offset 0)`;

const readViewerReactions = sharedStatement<ViewerMarks, 'posts'>(
  'marks',
  ['posts'],
  `select emoji is not null as liked, emoji, ${viewerHasRowIn('reposts')} as reposted, ${viewerHasRowIn('bookmarks')} as bookmarked
  from unnest(asked.posts::uuid[]) with ordinality as post (id, number) left join lateral (
    select coalesce(emoji, '${heart}') as emoji from ${live}.likes where user_id = asked.viewer and post_id = post.id offset 0) own on true
  order by number`,
);

export type ReactionTable = 'likes' | 'reposts' | 'bookmarks';

/** Returns the post's author if the user has such a reaction to it, whether or not they may see the post. */
export async function findAuthorIfReacted(db: Queryable, table: ReactionTable, user: UserId, post: PostId): Promise<UserId | undefined> {
  const [found] = await db.query<{ author_id: UserId }>({
    text: `select author_id from ${live}.posts where id = $2 and exists (select from ${live}.${table} where (user_id, post_id) = ($1, $2))`,
    values: [user, post],
  });
  return found?.author_id;
}

/** Whether the repost at each position still exists. Also returns the read model's position at the time of the query. */
export async function findReposts(db: Queryable, logId: LogId, reposts: readonly Position[]) {
  const places = reposts.map(positionParameter);
  const [found] = await db.query<{ read_at: string | null; places: string | null }>({
    name: 'reposts',
    text: `
      select (select place from starling.checkpoints where projection = '${live}') as read_at,
        (select string_agg(place::text, ',') from ${live}.reposts where place = any($1::bigint[])) as places`,
    values: [plainArray(places)],
  });
  const existing = new Set(found?.places?.split(','));
  return { position: positionOrNull(logId, found?.read_at ?? null), existing: places.map((place) => existing.has(place)) };
}

/** The posts that the user `$3` has liked or bookmarked. */
const reactionList = (table: 'likes' | 'bookmarks'): List => ({
  name: table,
  schema: live,
  entries: (condition) => `
    select place, post_id, null::uuid as reposted_by from ${live}.${table}
    where user_id = $3 and exists (select from ${live}.posts where posts.id = post_id and ${canViewPost('$3')})
      and ${condition}`,
});
const reactionLists = { likes: reactionList('likes'), bookmarks: reactionList('bookmarks') };

export function readReactedPosts(
  db: Queryable,
  logId: LogId,
  table: keyof typeof reactionLists,
  user: UserId,
  range: PageRange,
): Promise<Page<PostRow>> {
  return readPage(db, logId, reactionLists[table], entryRows, range, [user]);
}

export async function findRepostPosition(db: Queryable, logId: LogId, user: UserId, post: PostId): Promise<Position | undefined> {
  const text = `select place from ${live}.reposts where user_id = $1 and post_id = $2`;
  const [found] = await db.query<{ place: string }>({ name: 'own-repost', text, values: [user, post] });
  return found && unpackPosition(logId, found.place);
}

/** Returns one time per position, with null where there is no repost. */
export async function findRepostTimes(db: Queryable, places: readonly string[]): Promise<(RepostTime | null)[]> {
  const found = await db.query<{ time: RepostTime | null }>({
    name: 'repost-times',
    text: `select (select json_strip_nulls(json_build_object('at', reacted_at, 'migratedAt', migrated_at))
        from ${live}.reposts where place = wanted.place) as time
      from unnest($1::bigint[]) with ordinality as wanted (place, number) order by number`,
    values: [plainArray(places)],
  });
  return found.map(({ time }) => time);
}
