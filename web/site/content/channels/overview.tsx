import { computed, type ReadonlySignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { ApiError, execute } from '../../../base/api.ts';
import { connection } from '../../../base/live.ts';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Spinner } from '../../../ui/spinner.tsx';
import { Empty } from '../../components/empty.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { createPagedBy, type Paged } from '../../model/pagination.ts';
import { offersChannels } from '../../model/unread.ts';
import { viewer } from '../../model/viewer.ts';
import type { ThreadActivity } from '../threads/activity.generated.ts';
import { unreadRepliesOf } from '../threads/activity.ts';
import { joinedChannels, joinedState, loadMoreJoined, reloadJoined, unreadCountOf } from './activity/joined.ts';
import type { JoinedChannel } from './activity/operations.generated.ts';
import { LatestPost, ThreadSummary, UnreadBadge } from './activity/summary.tsx';
import { markAllChannelsReadMutation } from './activity/threads.generated.ts';
import { useUnreadThreads } from './activity/unread-threads.ts';
import { CreateDialog } from './editor.tsx';
import { isMember } from './membership.ts';
import { channelsQuery, mayCreateChannelsQuery, type ChannelList, type ListedChannel } from './operations.generated.ts';
import { refreshPendingChannels } from './pending.tsx';
import { showError } from './state.ts';
import { AccessLabel, ChannelImage } from './summary.tsx';

const titles = { INVITED: t('channels.invitations'), JOINED: t('channels.yours'), ALL: t('channels.others') };

/** Each channel that names its threads needs a request. The others show only their count. */
const detailedChannelsMax = 10;
const threadsPerChannelMax = 2;

type Listed = ListedChannel | JoinedChannel;

interface List extends Pick<Paged<Listed>, 'state' | 'more'> {
  readonly pages: ReadonlySignal<readonly (readonly Listed[])[]>;
}

const joined: List = {
  pages: computed(() => (joinedChannels.value ? [joinedChannels.value] : [])),
  state: joinedState,
  more: loadMoreJoined,
};

function createList(list: ChannelList): List {
  if (list === 'JOINED') return joined;
  const belongs = (channel: ListedChannel) => list !== 'ALL' || !(isMember(channel) || channel.viewerRole === 'INVITED');
  return createPagedBy(channelsQuery, { list }, ({ edges }) => edges.map(({ node }) => node).filter(belongs));
}

/** The viewer's invitations and channels, followed by the other channels. */
export function ChannelsOverview() {
  const [sections] = useState(() =>
    (viewer.peek() ? (['INVITED', 'JOINED', 'ALL'] as const) : (['ALL'] as const)).map((name) => ({ name, list: createList(name) })),
  );
  const [mayCreate, setMayCreate] = useState(false);
  const load = () => {
    for (const { list } of sections)
      if (list === joined) void reloadJoined();
      else if (list.pages.peek().length === 0 || list.state.peek() instanceof ApiError) void list.more();
    void refreshPendingChannels();
    // The lists report a failure, and their retry repeats this request.
    if (viewer.peek())
      execute(mayCreateChannelsQuery).then(
        ({ mayCreateChannels }) => setMayCreate(mayCreateChannels),
        () => undefined,
      );
  };
  useEffect(load, [connection.value === 'lost']);
  const unreadIds = joinedChannels.value?.flatMap((channel) => (unreadCountOf(channel) > 0 ? channel.id : [])) ?? [];
  const detailedIds = unreadIds.slice(0, detailedChannelsMax);
  const threads = useUnreadThreads(detailedIds);
  const threadsOf = (id: string) => (detailedIds.includes(id) && threads[id]) || [];
  // The lists wait for the threads, which would otherwise push the rows down.
  const hasLoaded = useRef(false);
  hasLoaded.current ||=
    sections.every(({ list }) => list.pages.value.length > 0 || list.state.value instanceof ApiError) &&
    detailedIds.every((id) => threads[id]);
  const isLoaded = hasLoaded.current;
  const error = sections.map(({ list }) => list.state.value).find((state) => state instanceof ApiError);
  const shown = sections.filter(({ list }) => list.pages.value.flat().length > 0 || (list.pages.value.length > 0 && hasMore(list)));
  const isMain = viewer.value !== null && offersChannels();
  const isNewcomer = isLoaded && !error && !joinedChannels.value?.length;
  return (
    <>
      <PageHeader title={t('channels.title')} isMain={isMain} keepsTitle hasBack={!isMain} />
      {isNewcomer && <p class="channel-intro">{t('channels.intro')}</p>}
      {isLoaded ? (
        shown.map(({ name, list }) => (
          <Section key={name} title={viewer.value && titles[name]} list={list} threadsOf={threadsOf}>
            {list === joined && unreadIds.length > 0 && <MarkAllRead />}
          </Section>
        ))
      ) : (
        <Spinner />
      )}
      {isNewcomer && shown.length === 0 && <Empty title={t('channels.empty')} />}
      {error && (
        <div class="list-end" role="alert">
          <p>{error.message}</p>
          <button class="button" type="button" onClick={load}>
            {t('common.retry')}
          </button>
        </div>
      )}
      {viewer.value && isLoaded && <Actions mayCreate={mayCreate} />}
    </>
  );
}

const hasMore = ({ state }: List): boolean => state.value === 'more' || state.value === 'loading';

function Actions({ mayCreate }: { readonly mayCreate: boolean }) {
  const [isCreating, setCreating] = useState(false);
  return (
    <div class="channel-buttons channel-actions">
      {mayCreate && (
        <button class="button small main" type="button" onClick={() => setCreating(true)}>
          {t('channels.create')}
        </button>
      )}
      <a class="button small" href={siteUrl('/channels/posts')}>
        {t('channels.ownPosts')}
      </a>
      {isCreating && <CreateDialog onClose={() => setCreating(false)} />}
    </div>
  );
}

function MarkAllRead() {
  return (
    <button class="button small" type="button" onClick={() => void mutateOnce(markAllChannelsReadMutation).then(reloadJoined, showError)}>
      {t('channels.markAllRead')}
    </button>
  );
}

interface SectionProps {
  readonly title: string | null;
  readonly list: List;
  readonly threadsOf: (channelId: string) => readonly ThreadActivity[];
  /** Appears beside the title. */
  readonly children: ComponentChildren;
}

/** Further pages load on request, because an endless list would hide the sections below it. */
function Section({ title, list, threadsOf, children }: SectionProps) {
  const state = list.state.value;
  return (
    <section class="channel-list">
      {title && (
        <header>
          <h2>{title}</h2>
          {children}
        </header>
      )}
      <ul>
        {list.pages.value.flat().map((channel) => (
          <Row key={channel.id} channel={channel} threads={threadsOf(channel.id)} />
        ))}
      </ul>
      {hasMore(list) && (
        <button class="button small" type="button" aria-disabled={state === 'loading'} onClick={() => void list.more()}>
          {t('common.showMore')}
        </button>
      )}
    </section>
  );
}

function Row({ channel, threads }: { readonly channel: Listed; readonly threads: readonly ThreadActivity[] }) {
  const withReplies = threads.filter((thread) => unreadRepliesOf(thread).length > 0).slice(0, threadsPerChannelMax);
  const { id, name, description, picture, status, memberCount, viewerRole, requestCount } = channel;
  const latestPost = 'viewerActivity' in channel && channel.viewerActivity?.latestPost;
  return (
    <li>
      <a href={siteUrl(`/channels/${id}`)}>
        <ChannelImage id={id} source={picture?.previewUrl} />
        <div>
          <p class="channel-name">
            <b>
              <bdi>{name}</bdi>
            </b>
            {'viewerActivity' in channel && <UnreadBadge channel={channel} />}
          </p>
          <p class="channel-facts">
            <AccessLabel channel={channel} />
            {memberCount !== null && <span>{t('lists.memberCount', { count: memberCount })}</span>}
            {viewerRole === 'REQUESTED' && <span>{t('follows.requested')}</span>}
            {status === 'SUSPENDED' && <strong>{t('channels.suspended')}</strong>}
            {requestCount > 0 && <strong>{t('channels.requestCount', { count: requestCount })}</strong>}
          </p>
          {latestPost && <LatestPost post={latestPost} />}
          {withReplies.map((thread) => (
            <ThreadSummary key={thread.threadId} thread={thread} />
          ))}
          {description && !latestPost && (
            <p class="channel-excerpt">
              <bdi>{description}</bdi>
            </p>
          )}
        </div>
      </a>
    </li>
  );
}
