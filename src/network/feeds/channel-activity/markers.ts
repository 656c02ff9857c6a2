import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { positionParameter, type Position } from '../../../events/position.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { followsThreadSince } from '../../content/thread-follows/queries.ts';
import { threadOf } from '../../content/threads/rules.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { hiddenFrom } from '../../visibility/accounts-sql.ts';
import { allChannels, canBeUnread, isUnseen, seenIn, selectUnreadReplies, threadStart, unreadFirstPost } from './read-sql.ts';

const user = '$1::uuid';

/** Returns whether the marker moved, which it never does backward. */
export async function advanceChannelMarker(db: Queryable, userId: UserId, channel: UserId | typeof allChannels, upTo: Position) {
  const changed = await db.query({
    name: 'set-channel-read-mark',
    text: `insert into starling.channel_read_marks as mark values ($1, $2, $3)
      on conflict (user_id, channel_id) do update set place = excluded.place where excluded.place > mark.place returning 1`,
    values: [userId, channel, positionParameter(upTo)],
  });
  return changed.length > 0;
}

/** Moves the marker for all channels, and deletes the markers of their threads that it makes unnecessary. */
export async function advanceAllChannelMarkers(db: Queryable, userId: UserId, upTo: Position): Promise<void> {
  await advanceChannelMarker(db, userId, allChannels, upTo);
  await db.query({
    text: `delete from starling.thread_read_marks mark where user_id = $1 and place <= $2 and $2 >= all(singles)
      and exists (select from ${live}.follows where (follower, followee) = ($1, mark.channel_id) offset 0)`,
    values: [userId, positionParameter(upTo)],
  });
}

export interface MarkedThread {
  readonly threadId: PostId;
  readonly channelId: UserId | null;
  /** The user follows the thread, or is notified about the channel's posts. */
  readonly mayHaveNotified: boolean;
}

/** Marks those of the posts that are unread, and returns their threads. */
export async function markPosts(db: Queryable, userId: UserId, postIds: readonly PostId[]): Promise<MarkedThread[]> {
  const threads = await db.query<MarkedThread>({ name: 'mark-posts-read', text: markSql, values: [userId, plainArray(postIds)] });
  if (threads.length > 0)
    await db.query({ name: 'compact-read-marks', text: compactSql, values: [userId, plainArray(threads.map(({ threadId }) => threadId))] });
  return threads;
}

const markSql = `with ${hiddenFrom(user)}
  insert into starling.thread_read_marks as mark
  select ${user}, thread.id, posts.channel_id, 0, array_agg(posts.place)
  from unnest($2::uuid[]) wanted (id), lateral (select * from ${live}.posts where id = wanted.id offset 0) posts,
    lateral (select ${threadOf('posts.id')} as id offset 0) thread, ${seenIn(user, 'thread.id', threadStart(user, 'thread.id', 'posts.channel_id'))}
  where ${isUnseen('posts.place')} and ${canBeUnread(user)} group by 2, 3 order by 2
  on conflict (user_id, thread_id) do update set singles = mark.singles || excluded.singles
  returning thread_id as "threadId", channel_id as "channelId", ${followsThreadSince(user, 'mark.thread_id')} is not null
    or exists (select from ${live}.follow_options where (follower, followee, option) = (${user}, mark.channel_id, 'notify')) as "mayHaveNotified"`;

/** Moves each marker up to the oldest unread post, so that a thread that has been read costs one lookup. Nothing is lost without it. */
const compactSql = `with ${hiddenFrom(user)}, gaps as materialized (
    select thread.id, least(${unreadFirstPost(user, 'thread.id')},
      (select min(place) from (${selectUnreadReplies(user, 'thread.id')}) unread), (select max(single) + 1 from unnest(seen.singles) single)) as oldest
    from unnest($2::uuid[]) thread (id), ${seenIn(
      user,
      'thread.id',
      threadStart(
        user,
        'thread.id',
        `(select channel_id from starling.thread_read_marks where (user_id, thread_id) = (${user}, thread.id))`,
      ),
    )})
  update starling.thread_read_marks mark
  set place = greatest(mark.place, (select max(single) from unnest(singles) single where single < oldest)),
    singles = array(select distinct single from unnest(singles) single where single >= oldest order by 1 desc limit ${limits.threadRepliesExaminedMax})
  from gaps where mark.user_id = ${user} and mark.thread_id = any($2::uuid[]) and mark.thread_id = gaps.id and oldest is not null`;
