import { Fragment, type ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { cachedPost } from '../../model/posts.ts';
import { readingOffset, type Timeline } from './timeline.ts';
import { viewer } from '../../model/viewer.ts';
import { UserAvatar } from '../../components/user-avatar.tsx';
import { useWatchedPosts } from '../../content/edits/use-changes.ts';
import { PostRow } from '../../content/posts/post.tsx';
import { PagedList } from '../../components/paged-list.tsx';

/** The margin above the newest post after scrolling, in pixels. */
const spaceAbove = 120;

/** How many of the posts behind the button are watched for deletions. The others are checked when they are shown. */
const watchedWaitingMax = 20;

interface TimelineViewProps {
  readonly label: string;
  readonly timeline: Timeline;
  readonly empty: ComponentChildren;
  readonly showsMuted?: boolean;
  /** The posts that are pinned above the timeline. It does not repeat them at its start. */
  readonly pinnedIds?: readonly string[] | undefined;
  /** Wraps each post in something else. */
  readonly wrap?: (postId: string, row: ComponentChildren) => ComponentChildren;
}

export function TimelineView({ label, timeline, empty, showsMuted = false, pinnedIds = [], wrap = (_, row) => row }: TimelineViewProps) {
  useSubscription(timeline);
  const rows = timeline.pages.value.flat();
  const firstUnpinned = rows.findIndex(({ postId }) => !pinnedIds.includes(postId) && cachedPost(postId).peek());
  const repeated = rows.slice(0, firstUnpinned < 0 ? undefined : firstUnpinned).map(({ key }) => key);
  return (
    <>
      <NewPosts timeline={timeline} />
      <PagedList
        label={label}
        list={timeline}
        keyOf={({ key }) => key}
        renderItem={({ key, postId, hasReplyBelow, ...row }) => (
          <Fragment key={key}>
            {!(repeated.includes(key) && pinnedIds.includes(postId)) &&
              wrap(postId, <PostRow id={postId} {...row} joins={hasReplyBelow ? 'joins-below' : ''} showsMuted={showsMuted} />)}
          </Fragment>
        )}
        empty={empty}
      />
    </>
  );
}

/** Subscribes once the first page has loaded. */
function useSubscription(timeline: Timeline): void {
  const isLoaded = timeline.pages.value.length > 0;
  useEffect(() => (isLoaded ? timeline.subscribe() : undefined), [timeline, isLoaded]);
}

/** Holds new posts behind a button, so that the page does not shift. The viewer's own posts appear immediately. */
function NewPosts({ timeline }: { readonly timeline: Timeline }) {
  const waiting = timeline.waiting.value;
  useWatchedPosts(waiting.slice(-watchedWaitingMax).map(({ postId }) => postId));
  const authors = [...new Set(waiting.map(({ postId, repostedBy }) => (repostedBy ?? cachedPost(postId).value?.author)?.handle ?? ''))];
  const isOwn = waiting.length > 0 && authors[0] === viewer.value?.handle && scrollY < readingOffset;
  useEffect(() => {
    if (isOwn) timeline.showWaiting();
  }, [isOwn]);
  const show = (event: MouseEvent) => {
    const list = (event.currentTarget as Element).parentElement!.nextElementSibling!;
    const top = scrollY + list.getBoundingClientRect().top - spaceAbove;
    timeline.showWaiting();
    // If the list starts far down the page, as on the welcome page, scroll to the list instead of the top.
    scrollTo({ top: top < readingOffset ? 0 : Math.min(top, scrollY), behavior: 'smooth' });
  };
  return (
    <div class="new-posts" role="status">
      {waiting.length > 0 && !isOwn && (
        <button type="button" onClick={show}>
          <Icon name="up" />
          <span class="avatars">
            {authors.slice(0, 3).map((handle) => (
              <UserAvatar key={handle} handle={handle} size="s" />
            ))}
          </span>
          {t('timelines.newPosts', { count: waiting.length })}
        </button>
      )}
    </div>
  );
}
