import DataLoader from 'dataloader';
import { loadThreadState, oncePerKey } from '../../content/thread-follows/thread-state.ts';
import type { Context } from '../../model/context.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { omitMutedWords } from './muted-words.ts';
import { findUnreadInThreads } from './thread-queries.ts';

/** The source of a `ThreadActivity`: any post of the thread. */
export interface ThreadActivity {
  readonly postId: PostId;
}

export interface UnreadInThread {
  readonly isFirstPostUnread: boolean;
  /** Oldest first. */
  readonly replyIds: readonly PostId[];
}

/** Without a cache, each of several mutations in one request sees its own change. */
export async function getUnreadInThread(context: Context, activity: ThreadActivity): Promise<UnreadInThread> {
  const { loaders, services, viewerId } = context;
  const { threadId, mayHaveUnread } = await loadThreadState(context, activity.postId);
  if (viewerId === null || !mayHaveUnread) return { isFirstPostUnread: false, replyIds: [] };
  const read = (threads: readonly PostId[]) =>
    oncePerKey(threads, async (distinct) => {
      const found = await findUnreadInThreads(services.database, viewerId, distinct);
      return omitMutedWords(services, viewerId, await services.mutedWords.rulesFor(viewerId), found);
    });
  const { postIds } = await loaders.once('unread in threads', () => new DataLoader(read, { cache: false })).load(threadId);
  return { isFirstPostUnread: postIds.includes(threadId), replyIds: postIds.filter((id) => id !== threadId).toReversed() };
}
