import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { t } from '../../../../base/texts.ts';
import { siteUrl } from '../../../../base/urls.ts';
import { cachedPost } from '../../../model/posts.ts';
import { isViewer } from '../../../model/viewer.ts';
import { useHistoryState } from '../../../navigation/use-history-state.ts';
import { useViewCache } from '../../../navigation/use-view-cache.ts';
import type { ThreadActivity } from '../../threads/activity.generated.ts';
import { leadOf, threadPath, unreadRepliesOf } from '../../threads/activity.ts';
import { NewMark } from '../../threads/new-mark.tsx';
import { readIds } from '../../threads/reading.ts';
import { ThreadSummary } from './summary.tsx';

/** More lines would push the newest post off a phone's first screen. */
const linesMax = 3;

/** What is new on a channel's page. */
export interface News {
  readonly threads: readonly ThreadActivity[];
  /** The posts and replies that have been unread at any time during this visit. They stay marked while the viewer reads them. */
  readonly newIds: ReadonlySet<string>;
}

export function useNews(threads: readonly ThreadActivity[] = []): News {
  const newIds = useViewCache('new posts', () => new Set<string>());
  for (const { threadId, isUnread, unreadReplyIds } of threads)
    for (const id of isUnread ? [threadId, ...unreadReplyIds] : unreadReplyIds) if (!readIds.peek().has(id)) newIds.add(id);
  return { threads, newIds };
}

/** Marks a post in the timeline as new, and links to the new replies in its thread. */
export function PostNews({ id, news, children }: { readonly id: string; readonly news: News; readonly children: ComponentChildren }) {
  const thread = news.threads.find(({ threadId }) => threadId === id);
  const count = thread ? unreadRepliesOf(thread).length : 0;
  const path = thread && threadPath(thread);
  return (
    <div class="post-news">
      {news.newIds.has(id) && <NewMark />}
      {children}
      {count > 0 && path && <a href={siteUrl(path)}>{t('threadFollows.newReplies', { count })}</a>}
    </div>
  );
}

/**
 * Lists what a reader would miss at the top of the timeline, whose posts are `postIds`: older threads with new replies, and new posts
 * below one that they have read.
 */
export function OlderNews({ news: { threads, newIds }, postIds }: { readonly news: News; readonly postIds: readonly string[] }) {
  const [isExpanded, setExpanded] = useHistoryState('older news', false);
  const firstRead = postIds.findIndex((id) => !newIds.has(id));
  const atTop = postIds.slice(0, Math.min(linesMax, firstRead < 0 ? linesMax : Math.max(firstRead, 1)));
  // These lines stay when their posts are read, so that the page does not move.
  const skipped = useMemo(() => {
    const read = postIds.map((id) => cachedPost(id).peek()).find((post) => post && !newIds.has(post.id) && !isViewer(post.author.handle));
    return threads.filter(
      ({ threadId, isUnread, firstPost }) =>
        isUnread && !readIds.peek().has(threadId) && read && firstPost && firstPost.createdAt < read.createdAt,
    );
  }, []);
  const withReplies = threads.filter((thread) => unreadRepliesOf(thread).length > 0 && !atTop.includes(thread.threadId));
  const all = [...withReplies, ...skipped.filter(({ threadId }) => !withReplies.some((each) => each.threadId === threadId))].filter(leadOf);
  if (all.length === 0) return null;
  const shown = isExpanded || all.length <= linesMax ? all : all.slice(0, linesMax - 1);
  return (
    <ul class="older-news" aria-label={t('channels.unreadThreads')}>
      {shown.map((thread) => (
        <li key={thread.threadId}>
          <a href={siteUrl(threadPath(thread)!)}>
            <ThreadSummary thread={thread} />
          </a>
        </li>
      ))}
      {shown.length < all.length && (
        <li>
          <button type="button" onClick={() => setExpanded(true)}>
            {t('channels.moreUnreadThreads', { count: all.length - shown.length })}
          </button>
        </li>
      )}
    </ul>
  );
}
