import { useEffect, useMemo } from 'preact/hooks';
import { t } from '../../base/texts.ts';
import { siteUrl } from '../../base/urls.ts';
import { Icon } from '../../ui/icon.tsx';
import { Spinner } from '../../ui/spinner.tsx';
import { Empty } from '../components/empty.tsx';
import { PageHeader } from '../components/page-header.tsx';
import { OlderNews, PostNews, useNews } from '../content/channels/activity/news.tsx';
import { useUnreadThreads } from '../content/channels/activity/unread-threads.ts';
import { isMember } from '../content/channels/membership.ts';
import { ChannelsOverview } from '../content/channels/overview.tsx';
import { ChannelPage } from '../content/channels/page.tsx';
import { PinnedPosts } from '../content/channels/pinned.tsx';
import type { ChannelProps } from '../content/channels/state.ts';
import { restorations } from '../content/removals/restore.ts';
import { useReading } from '../content/threads/reading.ts';
import { ChannelTop, isTopShown, showTop, useChannelTop } from '../feeds/ranked/channel-top.tsx';
import { ChannelSearch } from '../feeds/search/channel-search.tsx';
import { TimelineView } from '../feeds/timelines/timeline-view.tsx';
import { getTimeline } from '../feeds/timelines/timeline.ts';
import { replaceQuery, route } from '../navigation/router.ts';
import { useHistoryState } from '../navigation/use-history-state.ts';
import { channelPostsSubscription, channelTimelineQuery, ownChannelPostsQuery } from './channels.generated.ts';
import './channels.css';

/** The pages at and below `/channels`. */
export function ChannelsPage() {
  const id = route.value.path.split('/')[2];
  if (id === undefined) return <ChannelsOverview />;
  return id === 'posts' ? <OwnPosts /> : <ChannelPage id={id} Posts={ChannelPosts} />;
}

const timelineTabs = { posts: t('posts.title'), replies: t('profile.withReplies'), media: t('profile.media') };
type TimelineTab = keyof typeof timelineTabs;

function ChannelPosts(props: ChannelProps) {
  const { id, name } = props.channel;
  const [savedTab, saveTab] = useHistoryState<TimelineTab | 'search'>('tab', 'posts');
  const tab = isTopShown() ? 'top' : savedTab;
  const top = useChannelTop(id, `${isMember(props.channel)} ${restorations.value}`);
  function setTab(chosen: typeof savedTab): void {
    saveTab(chosen);
    if (tab === 'top') replaceQuery('');
  }
  useReading(isMember(props.channel));
  return (
    <>
      <PinnedPosts channelId={id} />
      <div class="tabs channel-page-tabs" role="group" aria-label={name}>
        {(Object.keys(timelineTabs) as TimelineTab[]).map((each) => (
          <button key={each} type="button" aria-pressed={tab === each} onClick={() => setTab(each)}>
            {timelineTabs[each]}
          </button>
        ))}
        <button type="button" aria-pressed={tab === 'top'} onClick={() => (tab === 'top' ? void top.refresh() : showTop())}>
          {t('ranked.top')}
        </button>
        <button
          type="button"
          aria-pressed={tab === 'search'}
          aria-label={t('channelSearch.title')}
          title={t('channelSearch.title')}
          onClick={() => setTab('search')}
        >
          <Icon name="search" />
        </button>
      </div>
      {tab === 'search' ? (
        <ChannelSearch id={id} />
      ) : tab === 'top' ? (
        <ChannelTop ranking={top} />
      ) : (
        <ChannelTimeline {...props} tab={tab} />
      )}
    </>
  );
}

function ChannelTimeline({ channel, reload, tab }: ChannelProps & { readonly tab: TimelineTab }) {
  const { id, name } = channel;
  const timelineName = `channel ${id} ${tab} ${isMember(channel)} ${restorations.value} ${route.value.key}`;
  const timeline = useMemo(
    () =>
      getTimeline(timelineName, {
        query: channelTimelineQuery,
        live: channelPostsSubscription,
        variables: { id, replies: tab === 'replies', onlyMedia: tab === 'media' },
        omits: ({ isReply, media }) => (tab === 'media' ? media.length === 0 : tab === 'posts' && isReply),
        // The viewer may have lost access.
        onError: () => void reload(),
      }),
    [timelineName],
  );
  const threads = useUnreadThreads(isMember(channel) ? [id] : [])[id];
  const news = useNews(threads);
  // The posts load side by side with what is unread, and wait for it. It would push them down, and reading them first would lose it.
  useEffect(() => void (timeline.pages.peek().length === 0 && timeline.more()), [timeline]);
  if (isMember(channel) && !threads)
    return (
      <div class="list-end">
        <Spinner />
      </div>
    );
  const postIds = timeline.pages.value.flat().map(({ postId }) => postId);
  return (
    <>
      {tab === 'posts' && timeline.pages.value.length > 0 && <OlderNews news={news} postIds={postIds} />}
      <TimelineView
        key={timelineName}
        label={name}
        timeline={timeline}
        wrap={(postId, row) => (
          <PostNews id={postId} news={news}>
            {row}
          </PostNews>
        )}
        empty={<Empty title={tab === 'media' ? t('profile.noMedia') : t('common.empty')} />}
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
      <div class="channel-intro">
        <p>{t('channels.ownPostsHint')}</p>
        <div>
          <a class="button small" href={siteUrl('/standing/removed')}>
            {t('removals.title')}
          </a>
        </div>
      </div>
      <TimelineView label={t('channels.ownPosts')} timeline={timeline} empty={<Empty title={t('common.empty')} />} />
    </>
  );
}
