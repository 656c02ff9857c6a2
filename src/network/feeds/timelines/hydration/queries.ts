import type { LogId, UserId } from '../../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { ViewerReactions } from '../../../model/rows/viewer-state.ts';
import {
  postColumns,
  postCountColumns,
  postCounts,
  postRow,
  type PostColumns,
  type PostCountColumns,
  type PostCounts,
} from '../../../model/rows/post-row.ts';
import { userColumns, userRow, type UserColumns, type UserRow } from '../../../model/rows/user-row.ts';
import type { CachedPost } from '../../../model/ports/hydration.ts';
import { mentionsColumn, resolvedPost, type MentionsColumn, type ResolvedPost } from '../../../model/rows/resolved-post.ts';

// For each column that is read here, `IndexedHydrationCache.apply` must handle the events that change it.

export interface CachedCounts extends PostCounts {
  /** Includes quotes that the viewer may not see. */
  readonly quoteCount: number;
}

export async function readCounts(db: Queryable, ids: readonly PostId[]): Promise<Map<PostId, CachedCounts>> {
  const found = await db.query<PostCountColumns & { id: PostId; quote_count: number }>({
    name: 'known-counts',
    text: `select id, quote_count::int, ${postCountColumns} from ${live}.posts post where id = any($1::uuid[])`,
    values: [plainArray(ids)],
  });
  return new Map(found.map((columns) => [columns.id, { quoteCount: columns.quote_count, ...postCounts(columns) }]));
}

export async function readPosts(db: Queryable, logId: LogId, ids: readonly PostId[]): Promise<Map<PostId, CachedPost>> {
  const found = await db.query<PostColumns & MentionsColumn & Omit<CachedPost, keyof ResolvedPost>>({
    name: 'known-posts',
    text: `select ${postColumns}, ${mentionsColumn},
        exists (select from ${live}.hidden_answers where post_id = post.id and hides offset 0) as "isHiddenReply",
        (select quoted_author_id from ${live}.quotes where post_id = post.id) as "quotedAuthorId"
      from ${live}.posts post join ${live}.users on users.id = post.author_id where post.id = any($1::uuid[])`,
    values: [plainArray(ids)],
  });
  return new Map(
    found.map((columns) => {
      const { isHiddenReply, quotedAuthorId } = columns;
      return [columns.post_id, { isHiddenReply, quotedAuthorId, ...resolvedPost(postRow(logId, columns), columns) }];
    }),
  );
}

export interface CachedUser {
  readonly row: UserRow;
  readonly locked: boolean;
  readonly hasFollowRequests: boolean;
  /** The row reflects all events up to this log position. */
  readonly upTo: number;
}

export async function readUsers(db: Queryable, ids: readonly UserId[]): Promise<Map<UserId, CachedUser>> {
  const found = await db.query<UserColumns & { locked: boolean; asked: boolean; read_at: string }>({
    name: 'known-people',
    text: `select ${userColumns}, exists (select from ${live}.locks where user_id = users.id and ended is null offset 0) as locked,
        exists (select from ${live}.follow_requests where followee = users.id offset 0) as asked,
        (select place from starling.checkpoints where projection = '${live}') as read_at
      from ${live}.users where id = any($1::uuid[])`,
    values: [plainArray(ids)],
  });
  return new Map(
    found.map((columns) => {
      const { locked, asked: hasFollowRequests, read_at } = columns;
      return [columns.user_id, { row: userRow(columns), locked, hasFollowRequests, upTo: Number(read_at) }];
    }),
  );
}

/** How many reactions of each kind are cached per viewer. */
export const recentReactionsMax = 50;

/**
 * `posts` contains the ids in one string. A reaction is newer than its post, so the list is complete for posts from the position `since`
 * onward.
 */
export type RecentReactions = Readonly<Record<keyof ViewerReactions, { readonly posts: string; readonly since: number }>>;

const newest = (table: string) => `(
  select json_build_object('posts', coalesce(string_agg(post_id::text, ' '), ''),
    'since', case when count(*) = ${recentReactionsMax} then min(place) else 0 end)
  from (select post_id, place from ${live}.${table} where user_id = viewer.id order by place desc limit ${recentReactionsMax}) newest)`;

export async function readRecentReactions(db: Queryable, ids: readonly UserId[]): Promise<Map<UserId, RecentReactions>> {
  const found = await db.query<RecentReactions & { id: UserId }>({
    name: 'known-marks',
    text: `select id, ${newest('likes')} as liked, ${newest('reposts')} as reposted, ${newest('bookmarks')} as bookmarked
      from unnest($1::uuid[]) as viewer (id)`,
    values: [plainArray(ids)],
  });
  return new Map(found.map(({ id, ...reactions }) => [id, reactions]));
}

export interface ViewerSummary {
  readonly pins: readonly PostId[];
  readonly hasLeftThreads: boolean;
}

export async function readViewerSummaries(db: Queryable, ids: readonly UserId[]): Promise<Map<UserId, ViewerSummary>> {
  const found = await db.query<ViewerSummary & { id: UserId }>({
    name: 'known-viewers',
    text: `select id, to_json(array(select post_id from ${live}.pins where user_id = viewer.id)) as pins,
        exists (select from ${live}.left_threads where user_id = viewer.id offset 0) as "hasLeftThreads"
      from unnest($1::uuid[]) as viewer (id)`,
    values: [plainArray(ids)],
  });
  return new Map(found.map(({ id, ...summary }) => [id, summary]));
}

/** A deleted account's rows are removed in batches, without events. */
export async function isDeletionInProgress(db: Queryable): Promise<boolean> {
  return (await db.query({ name: 'anybody-leaving', text: `select from ${live}.absences where state = 'leaving' limit 1` })).length > 0;
}
