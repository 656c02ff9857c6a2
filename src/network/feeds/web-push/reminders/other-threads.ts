import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { positionParameter, type Position } from '../../../../events/position.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import { followsThreadSince } from '../../../content/thread-follows/queries.ts';
import { threadOf } from '../../../content/threads/rules.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { findHighlights, type HighlightPorts } from '../../channel-activity/highlights.ts';
import type { Cause } from '../../notifications/recipients.ts';
import { hasDevice } from '../queue.ts';

// A private channel decides things in replies, also in threads that a member has never seen. Those cause no notification. A member who
// wants the channel's news gets one reminder instead, if they have not read the replies by then.

export interface Reminder {
  readonly user_id: UserId;
  readonly series: string;
  readonly place: number | string;
}

const prefix = 'replies in ';

export const concernsOtherThreads = (series: string): boolean => series.startsWith(prefix);

/** An SQL condition: the user neither follows the thread nor has stopped following it. */
const hasNotChosen = (user: string, thread: string): string => `(${followsThreadSince(user, thread)} is null
  and not exists (select from ${live}.unfollowed_threads ended where (ended.user_id, ended.thread_id) = (${user}, ${thread}) offset 0))`;

/** Each reminder has the position of the first reply that it covers. */
export async function findBystanders(db: Queryable, replies: readonly Cause[]): Promise<Reminder[]> {
  if (replies.length === 0) return [];
  return db.query<Reminder>({
    text: `select follower as user_id, '${prefix}' || thread.channel_id as series, min(thread.place) as place
      from (select ${threadOf('posts.id')} as id, posts.channel_id, min(posts.place) as place
        from unnest($1::bigint[]) wanted (place), lateral (select * from ${live}.posts where place = wanted.place offset 0) posts
        where (select access from ${live}.channels where id = posts.channel_id) <> 'OPEN' group by 1, 2) thread,
      lateral (select follower from ${live}.follow_options where (followee, option) = (thread.channel_id, 'notify') offset 0) chosen
      where (${hasDevice('chosen.follower')} and ${hasNotChosen('chosen.follower', 'thread.id')}) is true group by 1, 2`,
    values: [plainArray(replies.map(({ position }) => positionParameter(position)))],
  });
}

/** Those since `first` that the user has not read, and still wants and may see. The most important one comes first. */
export async function findRepliesInOtherThreads(ports: HighlightPorts, user: UserId, series: string, first: Position): Promise<PostRow[]> {
  const channel = series.slice(prefix.length) as UserId;
  const scope = { channels: [channel], after: Number(positionParameter(first)) - 1, perThread: limits.threadRepliesExaminedMax };
  const replies = (await findHighlights(ports, user, scope)).filter(({ inReplyTo }) => inReplyTo !== null);
  const found = await ports.database.query<{ id: PostId }>({
    text: `select reply.id from unnest($3::uuid[]) as reply (id)
      where exists (select from ${live}.follow_options where (follower, followee, option) = ($1, $2, 'notify'))
        and ${hasNotChosen('$1::uuid', threadOf('reply.id'))}`,
    values: [user, channel, plainArray(replies.map(({ id }) => id))],
  });
  const wanted = new Set(found.map(({ id }) => id));
  return replies.filter(({ id }) => wanted.has(id));
}
