import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { followsThreadSince } from '../../content/thread-follows/queries.ts';
import { threadOf } from '../../content/threads/rules.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { hiddenFrom } from '../../visibility/accounts-sql.ts';
import { isInAudience, isShutOutOfChannel } from '../../visibility/sql.ts';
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

export interface ThreadCounts {
  readonly threadId: PostId;
  readonly replyCount: number;
  /** False spares most threads the much larger query for unread posts. */
  readonly mayHaveUnread: boolean;
}

/**
 * Returns one result for each post, about its thread. Without a first post, there is no counter, and only the newest replies are counted.
 * A viewer who cannot read the thread, although they can see this post, learns only what `Post.replyCount` tells them.
 */
export function findThreadCounts(db: Queryable, userId: UserId | null, posts: readonly PostId[]): Promise<ThreadCounts[]> {
  const mayRead = `not ${isShutOutOfChannel(viewer, 'wanted.id')} and (first.id is null or ${isInAudience(viewer, 'first')})`;
  const counted = `(select count(*) from (select from ${live}.replies where thread_id = thread.id limit ${limits.threadRepliesExaminedMax}) some_replies)`;
  return db.query<ThreadCounts>({
    name: 'thread-counts',
    text: `select thread.id as "threadId", coalesce(case when ${mayRead} then coalesce(first.thread_reply_count, ${counted})
        else (select reply_count from ${live}.posts where id = wanted.id) end, 0)::int as "replyCount",
        (select channel_id from ${live}.posts where id = wanted.id) is not null or first.id is null
          or ${followsThreadSince(viewer, 'thread.id')} is not null as "mayHaveUnread"
      from unnest($2::uuid[]) with ordinality as wanted (id, number) cross join lateral (select ${threadOf('wanted.id')} as id offset 0) thread
      left join lateral (select * from ${live}.posts where id = thread.id offset 0) first on true order by wanted.number`,
    values: [userId, plainArray(posts)],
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
