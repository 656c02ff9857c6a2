import type { LogId, UserId } from '../../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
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

// For each column that is read here, `PageRows.apply` must handle the events that change it.

/** A row can be newer than the cache's other contents, so an event may only update a row that was read before it. */
export interface AsOf {
  /** The row was read when the read model had reached this log position. */
  readonly upTo: number;
}

export const checkpointColumn = `(select place::float8 from starling.checkpoints where projection = '${live}') as "upTo"`;

export interface CachedCounts extends PostCounts, AsOf {
  /** Includes quotes that the viewer may not see. */
  readonly quoteCount: number;
  /** The post's position. */
  readonly place: number;
}

export async function readCounts(db: Queryable, ids: readonly PostId[]): Promise<Map<PostId, CachedCounts>> {
  const found = await db.query<PostCountColumns & Omit<CachedCounts, keyof PostCounts> & { id: PostId }>({
    name: 'known-counts',
    text: `select id, place::float8, ${checkpointColumn}, quote_count::int as "quoteCount", ${postCountColumns}
      from ${live}.posts post where id = any($1::uuid[])`,
    values: [plainArray(ids)],
  });
  return new Map(found.map((row) => [row.id, { place: row.place, upTo: row.upTo, quoteCount: row.quoteCount, ...postCounts(row) }]));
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

export interface CachedUser extends AsOf {
  readonly row: UserRow;
  readonly locked: boolean;
  readonly hasFollowRequests: boolean;
}

export async function readUsers(db: Queryable, ids: readonly UserId[]): Promise<Map<UserId, CachedUser>> {
  const found = await db.query<UserColumns & AsOf & { locked: boolean; asked: boolean }>({
    name: 'known-people',
    text: `select ${userColumns}, exists (select from ${live}.locks where user_id = users.id and ended is null offset 0) as locked,
        exists (select from ${live}.follow_requests where followee = users.id offset 0) as asked,
        ${checkpointColumn}
      from ${live}.users where id = any($1::uuid[])`,
    values: [plainArray(ids)],
  });
  return new Map(
    found.map((columns) => {
      const { locked, asked: hasFollowRequests, upTo } = columns;
      return [columns.user_id, { row: userRow(columns), locked, hasFollowRequests, upTo }];
    }),
  );
}

/** A deleted account's rows are removed in batches, without events. */
export async function isDeletionInProgress(db: Queryable): Promise<boolean> {
  return (await db.query({ name: 'anybody-leaving', text: `select from ${live}.absences where state = 'leaving' limit 1` })).length > 0;
}
