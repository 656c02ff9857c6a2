import DataLoader from 'dataloader';
import { limits } from '../../../config/limits.ts';
import type { Context } from '../../model/context.ts';
import { live } from '../../model/sql/live-schema.ts';
import { sharedStatement } from '../../model/sql/shared-statement.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { isInAudience, isShutOutOfChannel } from '../../visibility/sql.ts';
import { hasMutedThread, threadOf } from '../threads/rules.ts';
import { followsThreadSince } from './queries.ts';

/** Every page of a thread needs this, so it is one statement, which concurrent requests share. */
export interface ThreadState {
  readonly threadId: PostId;
  readonly replyCount: number;
  /** False while the viewer has muted the thread. */
  readonly follows: boolean;
  /** False spares most threads the much larger query for unread posts. */
  readonly mayHaveUnread: boolean;
}

const viewer = 'asked.viewer';

/** A viewer who cannot read the thread, although they can see this post, learns only what `Post.replyCount` tells them. */
const mayRead = `not ${isShutOutOfChannel(viewer, 'wanted.id')} and (first.id is null or ${isInAudience(viewer, 'first')})`;

/** Without a first post, there is no counter, and only the newest replies are counted. */
const counted = `(select count(*) from (select from ${live}.replies where thread_id = thread.id limit ${limits.threadRepliesExaminedMax}) some_replies)`;

const readStates = sharedStatement<ThreadState, 'ids'>(
  'thread-states',
  ['ids'],
  `select thread.id as "threadId", coalesce(case when ${mayRead} then coalesce(first.thread_reply_count, ${counted})
      else (select reply_count from ${live}.posts where id = wanted.id) end, 0)::int as "replyCount",
      chosen.is_followed and not ${hasMutedThread(viewer, 'thread.id')} as follows,
      first.channel_id is not null or first.id is null or chosen.is_followed as "mayHaveUnread"
    from unnest(asked.ids::uuid[]) with ordinality as wanted (id, number)
    cross join lateral (select ${threadOf('wanted.id')} as id offset 0) thread
    cross join lateral (select ${followsThreadSince(viewer, 'thread.id')} is not null as is_followed offset 0) chosen
    left join lateral (select * from ${live}.posts where id = thread.id offset 0) first on true order by wanted.number`,
);

/** Returns the state of the post's thread. Without a cache, each of several mutations in one request sees its own change. */
export function loadThreadState({ loaders, services, viewerId }: Context, postId: PostId): Promise<ThreadState> {
  const read = (posts: readonly PostId[]) => oncePerKey(posts, (ids) => readStates(services.database, { viewer: viewerId, ids }));
  return loaders.once('thread states', () => new DataLoader(read, { cache: false })).load(postId);
}

/** Every field of a thread asks for the same row. */
export async function oncePerKey<Row>(
  keys: readonly PostId[],
  find: (distinct: readonly PostId[]) => Promise<readonly Row[]>,
): Promise<Row[]> {
  const distinct = [...new Set(keys)];
  const found = await find(distinct);
  const byKey = new Map(distinct.map((key, index) => [key, found[index]!]));
  return keys.map((key) => byKey.get(key)!);
}
