import type { LogId } from '../../../../events/ids.ts';
import { positionOrNull, type Position } from '../../../../events/position.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { postColumns, postRow, type PostColumns } from '../../../model/rows/post-row.ts';
import { isInactive, isLimited } from '../../../visibility/accounts-sql.ts';
import { mentionsColumn, resolvedPost, type MentionsColumn, type ResolvedPost } from '../../../model/rows/resolved-post.ts';
import { isInInactiveChannel } from '../../../visibility/timelines-sql.ts';
import type { RestoredEntry } from '../memory/timeline-index.ts';

// These posts are read once for all viewers. The caller applies visibility/policy.ts for each of them.

export interface ResolvedPosts {
  /** The read model's position when they were read. */
  readonly position: Position | null;
  /** In the order of the ids, with null for a missing post. */
  readonly posts: readonly (ResolvedPost | null)[];
}

/** Omits the posts of inactive authors and channels, and marks those of limited authors. */
export function findPostsToDeliver(db: Queryable, logId: LogId, ids: readonly PostId[]): Promise<ResolvedPosts> {
  const [condition, limited] = [`not ${isInactive('post.author_id')} and not ${isInInactiveChannel('post')}`, isLimited('post.author_id')];
  return readPosts(db, logId, ids, { name: 'posts-to-push', condition, limited });
}

/** Ignores the status of authors, which the index tracks itself. */
export function findPostsToIndex(db: Queryable, logId: LogId, ids: readonly PostId[]): Promise<ResolvedPosts> {
  return readPosts(db, logId, ids, { name: 'posts-of-all', condition: 'true', limited: 'false' });
}

type Columns = PostColumns & MentionsColumn & { readonly limited: boolean };

async function readPosts(
  db: Queryable,
  logId: LogId,
  ids: readonly PostId[],
  { name, condition, limited }: Record<'name' | 'condition' | 'limited', string>,
): Promise<ResolvedPosts> {
  const found = await db.query<{ read_at: string | null } & (Columns | { post_id: null })>({
    name,
    text: `
      select always.read_at, rows.*
      from (select (select place from starling.checkpoints where projection = '${live}') as read_at) always
      left join (
        select ${limited} as limited, ${postColumns}, ${mentionsColumn} from unnest($1::uuid[]) as wanted (id)
        join ${live}.posts post on post.id = wanted.id join ${live}.users on users.id = post.author_id where ${condition}
      ) rows on true`,
    values: [plainArray(ids)],
  });
  const byId = new Map<PostId, ResolvedPost>();
  for (const columns of found) {
    if (columns.post_id === null) continue;
    const row = postRow(logId, columns);
    byId.set(row.id, resolvedPost(columns.limited ? { ...row, limited: true } : row, columns));
  }
  return { position: positionOrNull(logId, found[0]?.read_at ?? null), posts: ids.map((id) => byId.get(id) ?? null) };
}

/** Omits a post that is gone again. Also returns the read model's position. */
export async function findRestoredEntries(db: Queryable, logId: LogId, ids: readonly PostId[]) {
  const [found] = await db.query<{ read_at: string | null; entries: RestoredEntry[] | null }>({
    text: `select (select place from starling.checkpoints where projection = '${live}') as read_at, json_agg(entry) as entries
      from ${live}.posts post cross join lateral (
        select coalesce(post.channel_id, post.author_id) as "ownerId", post.author_id as "authorId", post.place, not unlisted as "isPublic", history as "isHistory",
          case when remote is not null then created_at end as "fetchedAt"
        union all select user_id, post.author_id, place, false, false, null from ${live}.reposts where post_id = post.id and in_timelines) entry
      where post.id = any($1::uuid[])`,
    values: [plainArray(ids)],
  });
  return { position: positionOrNull(logId, found!.read_at), entries: found!.entries ?? [] };
}
