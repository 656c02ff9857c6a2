import { useMemo } from 'preact/hooks';
import { t } from '../../base/texts.ts';
import { Empty } from '../components/empty.tsx';
import { PageHeader } from '../components/page-header.tsx';
import { useReading } from '../content/channels/activity/reading.tsx';
import { isMember, pinnedIds } from '../content/channels/membership.ts';
import { ChannelsOverview } from '../content/channels/overview.tsx';
import { ChannelPage } from '../content/channels/page.tsx';
import type { ChannelProps } from '../content/channels/state.ts';
import { PostRow } from '../content/posts/post.tsx';
import { TimelineView } from '../feeds/timelines/timeline-view.tsx';
import { getTimeline } from '../feeds/timelines/timeline.ts';
import { route } from '../navigation/router.ts';
import { useHistoryState } from '../navigation/use-history-state.ts';
import { channelPostsSubscription, channelTimelineQuery, ownChannelPostsQuery } from './channels.generated.ts';

/** The pages at and below `/channels`. */
export function ChannelsPage() {
  const id = route.value.path.split('/')[2];
  if (id === undefined) return <ChannelsOverview />;
  return id === 'posts' ? <OwnPosts /> : <ChannelPage id={id} Posts={ChannelPosts} />;
}

function ChannelPosts({ channel, reload }: ChannelProps) {
  const { id, name } = channel;
  const [hasReplies, setReplies] = useHistoryState('replies', false);
  const timelineName = `channel ${id} ${hasReplies} ${isMember(channel)} ${route.value.key}`;
  const timeline = useMemo(
    () =>
      getTimeline(timelineName, {
        query: channelTimelineQuery,
        live: channelPostsSubscription,
        variables: { id, replies: hasReplies },
        omitsReplies: !hasReplies,
        // The viewer may have lost access.
        onError: () => void reload(),
      }),
    [timelineName],
  );
  const renderAfter = useReading(channel, timeline.pages.value.flat()[0]?.key);
  const pinned = hasReplies ? undefined : pinnedIds.value[id];
  return (
    <>
      <div class="tabs" role="group" aria-label={name}>
        <button type="button" aria-pressed={!hasReplies} onClick={() => setReplies(false)}>
          {t('posts.title')}
        </button>
        <button type="button" aria-pressed={hasReplies} onClick={() => setReplies(true)}>
          {t('profile.withReplies')}
        </button>
      </div>
      {pinned?.map((postId) => (
        <PostRow key={postId} id={postId} isPinned />
      ))}
      <TimelineView
        key={timelineName}
        label={name}
        timeline={timeline}
        pinnedIds={pinned}
        renderAfter={renderAfter}
        empty={<Empty title={t('common.empty')} />}
      />
    </>
  );
}

function OwnPosts() {
  const { key } = route.value;
  const timeline = useMemo(() => getTimeline(`own channel posts ${key}`, { query: ownChannelPostsQuery }), [key]);
  return (
    <>
      <PageHeader title={t('channels.ownPosts')} hasBack parentPath="/channels" />
      <p class="channel-intro">{t('channels.ownPostsHint')}</p>
      <TimelineView label={t('channels.ownPosts')} timeline={timeline} empty={<Empty title={t('common.empty')} />} />
    </>
  );
}
