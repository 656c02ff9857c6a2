import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { postOf } from '../../model/posts.ts';
import { readingFrom } from './timeline.ts';
import type { Timeline } from './timeline.ts';
import { viewer } from '../../model/viewer.ts';
import { UserAvatar } from '../../components/user-avatar.tsx';
import { PostRow } from '../../content/posts/post.tsx';
import { PagedList } from '../../components/paged-list.tsx';

/** Pixels that stay free above the newest post. */
const spaceAbove = 120;

interface TimelineViewProps {
  readonly label: string;
  readonly timeline: Timeline;
  readonly empty: ComponentChildren;
  readonly showsMuted?: boolean;
}

export function TimelineView({ label, timeline, empty, showsMuted = false }: TimelineViewProps) {
  useFollowed(timeline);
  return (
    <>
      <NewPosts timeline={timeline} />
      <PagedList
        label={label}
        list={timeline}
        keyOf={({ key }) => key}
        show={({ key, postId, hasReplyBelow, ...row }) => (
          <PostRow key={key} id={postId} {...row} joins={hasReplyBelow ? 'joins-below' : ''} showsMuted={showsMuted} />
        )}
        empty={empty}
      />
    </>
  );
}

/** Pushes begin when the first page is there. */
function useFollowed(timeline: Timeline): void {
  const isLoaded = timeline.pages.value.length > 0;
  useEffect(() => (isLoaded ? timeline.follow() : undefined), [timeline, isLoaded]);
}

/** Nothing moves while somebody reads: new posts wait behind this button. One's own are shown at once. */
function NewPosts({ timeline }: { readonly timeline: Timeline }) {
  const waiting = timeline.waiting.value;
  const authors = [...new Set(waiting.map(({ postId, repostedBy }) => (repostedBy ?? postOf(postId).value?.author)?.handle ?? ''))];
  const isOwn = waiting.length > 0 && authors[0] === viewer.value?.handle && scrollY < readingFrom;
  useEffect(() => {
    if (isOwn) timeline.show();
  }, [isOwn]);
  const show = (event: MouseEvent) => {
    const list = (event.currentTarget as Element).parentElement!.nextElementSibling!;
    const top = scrollY + list.getBoundingClientRect().top - spaceAbove;
    timeline.show();
    // A list that begins further down, as under the sky, is not left for the top of the page.
    scrollTo({ top: top < readingFrom ? 0 : Math.min(top, scrollY), behavior: 'smooth' });
  };
  return (
    <div class="new-posts" role="status">
      {waiting.length > 0 && !isOwn && (
        <button type="button" onClick={show}>
          <Icon name="up" />
          <span class="faces">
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
