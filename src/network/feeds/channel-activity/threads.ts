import DataLoader from 'dataloader';
import type { Context } from '../../model/context.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { omitMutedWords } from './muted-words.ts';
import { findThreadCounts, findUnreadInThreads, type ThreadCounts } from './thread-queries.ts';

/** The source of a `ThreadActivity`: any post of the thread. */
export interface ThreadActivity {
  readonly postId: PostId;
}

export interface UnreadInThread {
  readonly isFirstPostUnread: boolean;
  /** Oldest first. */
  readonly replyIds: readonly PostId[];
}

// The loaders have no cache, so each of several mutations in one request sees its own change.

export function getThreadCounts({ loaders, services, viewerId }: Context, { postId }: ThreadActivity): Promise<ThreadCounts> {
  const read = (posts: readonly PostId[]) => oncePerKey(posts, (distinct) => findThreadCounts(services.database, viewerId, distinct));
  return loaders.once('thread counts', () => new DataLoader(read, { cache: false })).load(postId);
}

export async function getUnreadInThread(context: Context, activity: ThreadActivity): Promise<UnreadInThread> {
  const { loaders, services, viewerId } = context;
  const { threadId, mayHaveUnread } = await getThreadCounts(context, activity);
  if (viewerId === null || !mayHaveUnread) return { isFirstPostUnread: false, replyIds: [] };
  const read = (threads: readonly PostId[]) =>
    oncePerKey(threads, async (distinct) => {
      const found = await findUnreadInThreads(services.database, viewerId, distinct);
      return omitMutedWords(services, viewerId, await services.mutedWords.rulesFor(viewerId), found);
    });
  const { postIds } = await loaders.once('unread in threads', () => new DataLoader(read, { cache: false })).load(threadId);
  return { isFirstPostUnread: postIds.includes(threadId), replyIds: postIds.filter((id) => id !== threadId).toReversed() };
}

/** Every field of a thread asks for the same row. */
async function oncePerKey<Row>(keys: readonly PostId[], find: (distinct: readonly PostId[]) => Promise<readonly Row[]>): Promise<Row[]> {
  const distinct = [...new Set(keys)];
  const found = await find(distinct);
  const byKey = new Map(distinct.map((key, index) => [key, found[index]!]));
  return keys.map((key) => byKey.get(key)!);
}
