import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { DataJson } from '../../model/values/data.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { isDeleted } from '../../visibility/accounts-sql.ts';
import type { Handle } from '../../../platform/handle.ts';

export interface KnownUser {
  readonly userId: UserId;
  readonly handle: Handle;
  readonly name: string;
  readonly bio: string;
  readonly data: DataJson | null;
  /** Milliseconds since the epoch. */
  readonly createdAt: number;
  readonly locked: boolean;
  /** The account is private, or has been. */
  readonly wasLocked: boolean;
}

export interface KnownPost {
  readonly postId: PostId;
  readonly authorId: UserId;
  readonly text: string;
  readonly parentId: PostId | null;
  readonly contentWarning: string | null;
  readonly data: DataJson | null;
  readonly visibility: 'PUBLIC' | 'UNLISTED' | 'FOLLOWERS';
}

/** By external id. It includes suspended users. */
export function findKnownUsers(db: Queryable, externalIds: readonly string[]): Promise<Map<string, KnownUser>> {
  return findByExternalId(
    db,
    `select users.id as "userId", handle, name, bio, user_data as data, users.created_at::float8 as "createdAt",
        exists (select from ${live}.locks where locks.user_id = users.id and ended is null) as locked,
        exists (select from ${live}.locks where locks.user_id = users.id) as "wasLocked"
      from ${live}.external_users link join ${live}.users on users.id = link.user_id where link.external_id = wanted.id order by link.place limit 1`,
    externalIds,
  );
}

/** By external id. If concurrent requests gave one id to different posts, the first in the log wins. */
export function findMigratedPosts(db: Queryable, externalIds: readonly string[]): Promise<Map<string, KnownPost>> {
  return findByExternalId(
    db,
    `select id as "postId", author_id as "authorId", text, in_reply_to as "parentId", content_warning as "contentWarning", data,
        case when closed then 'FOLLOWERS' when unlisted then 'UNLISTED' else 'PUBLIC' end as visibility
      from (select * from ${live}.posts where migrated_id = wanted.id offset 0) posts where not ${isDeleted('author_id')} order by place limit 1`,
    externalIds,
  );
}

/** Counts the user's migrated posts that anyone can read. */
export async function countOpenMigratedPosts(db: Queryable, userId: UserId): Promise<number> {
  const [row] = await db.query<{ count: number }>({
    text: `select count(*)::int from ${live}.posts where author_id = $1 and migrated_id is not null and not closed`,
    values: [userId],
  });
  return row!.count;
}

async function findByExternalId<Row>(db: Queryable, select: string, externalIds: readonly string[]): Promise<Map<string, Row>> {
  if (externalIds.length === 0) return new Map();
  const rows = await db.query<Row & { externalId: string }>({
    text: `select wanted.id as "externalId", found.* from unnest($1::text[]) as wanted (id), lateral (${select}) found`,
    values: [[...new Set(externalIds)]],
  });
  return new Map(rows.map((row) => [row.externalId, row]));
}

export interface Follow {
  readonly followerId: UserId;
  readonly followeeId: UserId;
}

/** Those of the follows that a migration has left as requests. Any request that a user made themselves has a row in `notifications`. */
export function findMigratedRequests(db: Queryable, follows: readonly Follow[]): Promise<Follow[]> {
  return db.query({
    text: `select distinct follower as "followerId", followee as "followeeId" from unnest($1::uuid[], $2::uuid[]) as wanted (follower, followee)
      join ${live}.follow_requests using (follower, followee)
      where not exists (select from ${live}.notifications where (recipient, kind, actor, about) = (followee, 'FOLLOW', follower, follower))`,
    values: [follows.map(({ followerId }) => followerId), follows.map(({ followeeId }) => followeeId)],
  });
}
