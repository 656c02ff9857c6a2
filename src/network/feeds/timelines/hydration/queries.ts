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

/** All that the cache knows about one post. */
export interface LivePost extends PostCounts, AsOf, Omit<CachedPost, keyof ResolvedPost> {
  /** Includes quotes that the viewer may not see. */
  readonly quoteCount: number;
  /** The post's position. */
  readonly place: number;
  /** Undefined if the timeline index had the content. */
  readonly content: ResolvedPost | undefined;
}

type StateColumns = PostCountColumns & Omit<LivePost, keyof PostCounts | 'content'> & { readonly id: PostId };

const stateColumns = `post.id, post.place::float8, ${checkpointColumn}, quote_count::int as "quoteCount",
  exists (select from ${live}.hidden_answers where post_id = post.id and hides offset 0) as "isHiddenReply",
  case when quoted_id is not null then (select quoted_author_id from ${live}.quotes where post_id = post.id) end as "quotedAuthorId"`;

function toLivePost(columns: StateColumns, content?: ResolvedPost): [PostId, LivePost] {
  const { id, place, upTo, quoteCount, isHiddenReply, quotedAuthorId } = columns;
  return [id, { place, upTo, quoteCount, isHiddenReply, quotedAuthorId, content, ...postCounts(columns) }];
}

export async function readPostStates(db: Queryable, ids: readonly PostId[]): Promise<[PostId, LivePost][]> {
  const found = await db.query<StateColumns>({
    name: 'known-counts',
    text: `select ${stateColumns}, ${postCountColumns} from ${live}.posts post where id = any($1::uuid[])`,
    values: [plainArray(ids)],
  });
  return found.map((columns) => toLivePost(columns));
}

export async function readWholePosts(db: Queryable, logId: LogId, ids: readonly PostId[]): Promise<[PostId, LivePost][]> {
  const found = await db.query<StateColumns & PostColumns & MentionsColumn>({
    name: 'known-posts',
    text: `select ${stateColumns}, ${postColumns}, ${mentionsColumn}
      from ${live}.posts post join ${live}.users on users.id = post.author_id where post.id = any($1::uuid[])`,
    values: [plainArray(ids)],
  });
  return found.map((columns) => toLivePost(columns, resolvedPost(postRow(logId, columns), columns)));
}

export interface CachedUser extends AsOf {
  /** Frozen, so that its JSON is reused. */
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
      return [columns.user_id, { row: Object.freeze(userRow(columns)), locked, hasFollowRequests, upTo }];
    }),
  );
}

/** A deleted account's rows are removed in batches, without events. */
export async function isDeletionInProgress(db: Queryable): Promise<boolean> {
  return (await db.query({ name: 'anybody-leaving', text: `select from ${live}.absences where state = 'leaving' limit 1` })).length > 0;
}
