import DataLoader from 'dataloader';
import { all, when, type MaybePromise } from '../../../platform/maybe-promise.ts';
import type { Context } from '../../model/context.ts';
import type { ThreadIdentity, ThreadSummary } from '../../model/rows/summaries.ts';
import { live } from '../../model/sql/live-schema.ts';
import { sharedStatement } from '../../model/sql/shared-statement.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { isInAudience, isShutOutOfChannel } from '../../visibility/sql.ts';
import { lockOf } from '../thread-locks/queries.ts';
import { hasMutedThread, threadOf, threadReplyCount } from '../threads/rules.ts';
import { followsThreadSince } from './queries.ts';

/** Every page of a thread needs these facts. What the hydration cache lacks is one statement, which concurrent requests share. */
interface ThreadState extends ThreadIdentity, ThreadSummary {
  readonly isFollowed: boolean;
  readonly isMuted: boolean;
}

/** Returns the id and the lock of the post's thread, which need no check of the viewer. */
export function identifyThread(context: Context, postId: PostId): MaybePromise<ThreadIdentity> {
  return context.loaders.cache?.threads.identify(postId) ?? loadThreadState(context, postId);
}

/** Returns the summary of the post's thread. */
export function getThreadSummary(context: Context, postId: PostId): MaybePromise<ThreadSummary> {
  return when(context.loaders.cache?.threads.summary(context.viewerId, postId), (cached) => cached ?? loadThreadState(context, postId));
}

/** Returns whether the viewer follows the post's thread, and whether they have muted it. */
export function getThreadChoices(context: Context, postId: PostId): MaybePromise<Pick<ThreadState, 'isFollowed' | 'isMuted'>> {
  const { loaders, viewerId } = context;
  if (viewerId === null) return { isFollowed: false, isMuted: false };
  return when(all([loaders.cachedViewer, loaders.cache?.threads.identify(postId)]), ([cached, thread]) => {
    const isFollowed = thread && cached?.has('followedThreads', thread.threadId);
    const isMuted = thread && cached?.has('mutedThreads', thread.threadId);
    return isFollowed === undefined || isMuted === undefined ? loadThreadState(context, postId) : { isFollowed, isMuted };
  });
}

const viewer = 'asked.viewer';

/** A viewer who cannot read the thread, although they can see this post, learns only what `Post.replyCount` tells them. */
const mayRead = `not ${isShutOutOfChannel(viewer, 'wanted.id')} and (first.id is null or ${isInAudience(viewer, 'first')})`;

/** `ThreadCache.summary` mirrors this statement. */
const readStates = sharedStatement<ThreadState, 'ids'>(
  'thread-states',
  ['ids'],
  `select thread.id as "threadId", coalesce(case when ${mayRead} then ${threadReplyCount('thread.id')}
      else (select reply_count from ${live}.posts where id = wanted.id) end, 0)::int as "replyCount",
      ${lockOf('thread.id')} is not null as "isLocked", first.channel_id is not null or first.id is null as "mayBeInChannel",
      ${followsThreadSince(viewer, 'thread.id')} is not null as "isFollowed", ${hasMutedThread(viewer, 'thread.id')} as "isMuted"
    from unnest(asked.ids::uuid[]) with ordinality as wanted (id, number)
    cross join lateral (select ${threadOf('wanted.id')} as id offset 0) thread
    left join lateral (select * from ${live}.posts where id = thread.id offset 0) first on true order by wanted.number`,
);

/** Without a cache, each of several mutations in one request sees its own change. */
function loadThreadState({ loaders, services, viewerId }: Context, postId: PostId): Promise<ThreadState> {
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
