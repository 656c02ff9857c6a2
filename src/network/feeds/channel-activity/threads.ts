import DataLoader from 'dataloader';
import type { UserId } from '../../../events/ids.ts';
import { all, when, type MaybePromise } from '../../../platform/maybe-promise.ts';
import { getThreadChoices, getThreadSummary, oncePerKey } from '../../content/thread-follows/thread-state.ts';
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

const nothingUnread: UnreadInThread = { isFirstPostUnread: false, replyIds: [] };

/** Posts can be unread only in a channel or in a followed thread, so most threads need no query. */
export function getUnreadInThread(context: Context, { postId }: ThreadActivity): MaybePromise<UnreadInThread> {
  const { viewerId } = context;
  if (viewerId === null) return nothingUnread;
  return when(all([getThreadSummary(context, postId), getThreadChoices(context, postId)]), ([thread, { isFollowed }]) =>
    thread.mayBeInChannel || isFollowed ? loadUnread(context, viewerId, thread.threadId) : nothingUnread,
  );
}

/** Without a cache, each of several mutations in one request sees its own change. */
async function loadUnread({ loaders, services }: Context, viewerId: UserId, threadId: PostId): Promise<UnreadInThread> {
  const read = (threads: readonly PostId[]) =>
    oncePerKey(threads, async (distinct) => {
      const found = await findUnreadInThreads(services.database, viewerId, distinct);
      return omitMutedWords(services, viewerId, await services.mutedWords.rulesFor(viewerId), found);
    });
  const { postIds } = await loaders.once('unread in threads', () => new DataLoader(read, { cache: false })).load(threadId);
  return { isFirstPostUnread: postIds.includes(threadId), replyIds: postIds.filter((id) => id !== threadId).toReversed() };
}
