import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { isDeleted } from '../../visibility/accounts-sql.ts';
import { canViewPost } from '../../visibility/sql.ts';
import { threadOf } from '../threads/rules.ts';

/** SQL for the highest authority that has locked a thread, or null. The names of the authorities sort by rank. */
export const lockOf = (thread: string): string =>
  `(select authority from ${live}.thread_locks where thread_locks.thread_id = ${thread} and locked order by authority desc limit 1)`;

export async function isInLockedThread(db: Queryable, postId: PostId): Promise<boolean> {
  const text = `select where ${lockOf(threadOf('$1::uuid'))} is not null`;
  return (await db.query({ name: 'in-locked-thread', text, values: [postId] })).length > 0;
}

export interface LockTarget {
  readonly authorId: UserId;
  readonly channelId: UserId | null;
  readonly isVisible: boolean;
  /** Its audience is everyone. */
  readonly isOpen: boolean;
}

export async function findLockTarget(db: Queryable, viewer: UserId | null, postId: PostId): Promise<LockTarget | undefined> {
  const text = `select author_id as "authorId", channel_id as "channelId", (${canViewPost('$1::uuid')}) is true as "isVisible",
      not closed or in_open_channel is true as "isOpen"
    from ${live}.posts where id = $2 and not ${isDeleted('posts.author_id')}`;
  return (await db.query<LockTarget>({ text, values: [viewer, postId] }))[0];
}

/** Whether the user started the thread, and it has a lock that someone else set. */
export async function isLockedAgainst(db: Queryable, threadId: PostId, userId: UserId): Promise<boolean> {
  const text = `select from ${live}.entries where (post_id, owner_id) = ($1, $2) and not reposted and exists (
    select from ${live}.thread_locks lock where thread_id = $1 and locked
      and not exists (select from ${live}.mod_record entry where entry.place = lock.place and by_id = $2)
      and not exists (select from ${live}.channel_log entry where entry.place = lock.place and actor_id = $2))`;
  return (await db.query({ text, values: [threadId, userId] })).length > 0;
}
