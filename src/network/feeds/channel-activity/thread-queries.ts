import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { hiddenFrom } from '../../visibility/accounts-sql.ts';
import { joined } from './queries.ts';
import { seenIn, selectUnreadReplies, threadStart, unreadFirstPost } from './read-sql.ts';

const viewer = '$1::uuid';

export interface UnreadReplies {
  readonly threadId: PostId;
  /** Newest first. */
  readonly postIds: readonly PostId[];
}

/**
 * The threads of the viewer's channels that have unread replies after the packed position `after`, each with its newest `count`. The search
 * ends after a fixed number of threads.
 */
export function findThreadsWithUnreadReplies(db: Queryable, userId: UserId, channels: readonly UserId[], count: number, after = 0) {
  const start = 'greatest(joined.read_up_to, $4::bigint)';
  return db.query<UnreadReplies & { readonly channelId: UserId }>({
    name: 'threads-with-unread-replies',
    text: `with ${hiddenFrom(viewer)} select joined.id as "channelId", found.* from ${joined}, lateral (
      select thread.id as "threadId", unread.ids as "postIds"
      from (select thread_id as id, place from ${live}.replied_threads where channel_id = joined.id and place > ${start}
          order by place desc limit ${limits.channelPostsExaminedMax}) thread,
        ${seenIn(viewer, 'thread.id', start)},
        lateral (select array(select post_id::text from (${selectUnreadReplies(viewer, 'thread.id')} limit $3) newest) as ids
          where thread.place > seen.up_to offset 0) unread
      where unread.ids <> '{}' order by thread.place desc limit ${limits.channelUnreadMax}) found`,
    values: [userId, plainArray(channels), count, after],
  });
}

/** Returns one result for each thread. `postIds` ends with the first post if that is unread. */
export function findUnreadInThreads(db: Queryable, userId: UserId, threads: readonly PostId[]): Promise<UnreadReplies[]> {
  const channel = `coalesce((select channel_id from ${live}.posts where id = thread.id),
    (select channel_id from ${live}.replied_threads where thread_id = thread.id))`;
  return db.query<UnreadReplies>({
    name: 'unread-in-threads',
    text: `with ${hiddenFrom(viewer)}
      select thread.id as "threadId", array(select post_id::text from (${selectUnreadReplies(viewer, 'thread.id')}) unread)
        || array(select thread.id::text where ${unreadFirstPost(viewer, 'thread.id')} is not null) as "postIds"
      from unnest($2::uuid[]) with ordinality as thread (id, number), ${seenIn(viewer, 'thread.id', threadStart(viewer, 'thread.id', channel))}
      order by thread.number`,
    values: [userId, plainArray(threads)],
  });
}
