import { useMemo } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { lazy } from '../../../ui/lazy.tsx';
import { Empty } from '../../components/empty.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { viewer } from '../../model/viewer.ts';
import { route } from '../../navigation/router.ts';
import { bookmarkedPostsQuery, hashtagPostsSubscription, hashtagTimelineQuery, likedPostsQuery } from './other-pages.generated.ts';
import { getTimeline } from './timeline.ts';
import { TimelineView } from './timeline-view.tsx';

const FollowTag = lazy(async () => (await import('../../graph/followed-tags/follow-tag.tsx')).FollowTag, { hideSpinner: true });

export function Hashtag({ tag }: { readonly tag: string }) {
  // Each visit loads it again, because the viewer may have joined a channel since the last one.
  const timeline = getTimeline(`#${tag} ${route.value.key}`, {
    query: hashtagTimelineQuery,
    live: hashtagPostsSubscription,
    variables: { tag },
  });
  return (
    <>
      <PageHeader title={`#${tag}`} hasBack>
        {viewer.value && <FollowTag tag={tag} />}
      </PageHeader>
      <TimelineView
        label={t('timelines.hashtag', { tag })}
        timeline={timeline}
        empty={<Empty title={t('timelines.hashtagEmpty', { tag })} />}
      />
    </>
  );
}

/** The viewer's likes or bookmarks. */
export function Saved({ name, title }: { readonly name: 'liked' | 'bookmarked'; readonly title: string }) {
  const { key } = route.value;
  const query = name === 'liked' ? likedPostsQuery : bookmarkedPostsQuery;
  const timeline = useMemo(() => getTimeline(`${name} ${key}`, { query }), [name, key]);
  const text = name === 'liked' ? t('timelines.likesEmpty') : t('timelines.bookmarksEmpty');
  return (
    <>
      <PageHeader title={title} hasBack />
      <TimelineView label={title} timeline={timeline} empty={<Empty title={t('common.empty')} text={text} />} showsMuted />
    </>
  );
}
