import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { positionParameter, type Position } from '../../../../events/position.ts';
import { plainArray } from '../../../../projections/postgres/database.ts';
import type { JobServices } from '../../../model/jobs/job.ts';
import { followsThreadSince } from '../../../content/thread-follows/queries.ts';
import { threadOf } from '../../../content/threads/rules.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { findHighlights, type HighlightPorts } from '../../channel-activity/highlights.ts';
import type { Cause } from '../../notifications/recipients.ts';
import { hasDevice } from '../queue.ts';

// A private channel decides things in replies, also in threads that a member has never seen. Those cause no notification. A member who
// wants the channel's news finds them in its hourly reminder instead, if they have not read them by then.

export interface Reminder {
  readonly user_id: UserId;
  readonly series: string;
  readonly place: number | string;
  readonly is_due?: boolean;
}

/** 0.6.0 keeps these replies in a reminder of their own, and would leave them out of the channel's. */
const formerPrefix = 'replies in ';
const sharedReminderGeneration = 9;

/** The id of the thread or channel. */
export const subjectOf = (series: string): string => series.replace(formerPrefix, '');

/** An SQL condition: the user neither follows the thread nor has stopped following it. */
const hasNotChosen = (user: string, thread: string): string => `(${followsThreadSince(user, thread)} is null
  and not exists (select from ${live}.unfollowed_threads ended where (ended.user_id, ended.thread_id) = (${user}, ${thread}) offset 0))`;

/** Each reminder has the position of the first reply that it covers. */
export async function findBystanders({ database, cluster }: JobServices, replies: readonly Cause[]): Promise<Reminder[]> {
  if (replies.length === 0) return [];
  const prefix = cluster.understands(sharedReminderGeneration) ? '' : formerPrefix;
  return database.query<Reminder>({
    text: `select follower as user_id, '${prefix}' || thread.channel_id as series, min(thread.place) as place
      from (select ${threadOf('posts.id')} as id, posts.channel_id, min(posts.place) as place
        from unnest($1::bigint[]) wanted (place), lateral (select * from ${live}.posts where place = wanted.place offset 0) posts
        where (select access from ${live}.channels where id = posts.channel_id) <> 'OPEN' group by 1, 2) thread,
      lateral (select follower from ${live}.follow_options where (followee, option) = (thread.channel_id, 'notify') offset 0) chosen
      where (${hasDevice('chosen.follower')} and ${hasNotChosen('chosen.follower', 'thread.id')}) is true group by 1, 2`,
    values: [plainArray(replies.map(({ position }) => positionParameter(position)))],
  });
}

/** Those since `first` that the user has not read, and still wants and may see. There are none if `id` is not that of a private channel. */
export async function findRepliesInOtherThreads(ports: HighlightPorts, user: UserId, id: string, first: Position): Promise<PostRow[]> {
  const [channel] = await ports.database.query<{ id: UserId }>({
    text: `select id from ${live}.channels where id = $2 and access <> 'OPEN'
      and exists (select from ${live}.follow_options where (follower, followee, option) = ($1, $2, 'notify'))`,
    values: [user, id],
  });
  if (channel === undefined) return [];
  const scope = { channels: [channel.id], after: Number(positionParameter(first)) - 1, perThread: limits.threadRepliesExaminedMax };
  const replies = (await findHighlights(ports, user, scope)).filter(({ inReplyTo }) => inReplyTo !== null);
  if (replies.length === 0) return [];
  const found = await ports.database.query<{ id: PostId }>({
    text: `select reply.id from unnest($2::uuid[]) as reply (id) where ${hasNotChosen('$1::uuid', threadOf('reply.id'))}`,
    values: [user, plainArray(replies.map((reply) => reply.id))],
  });
  const wanted = new Set(found.map((reply) => reply.id));
  return replies.filter((reply) => wanted.has(reply.id));
}
