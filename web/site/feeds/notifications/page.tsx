import { signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { execute, type ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Spinner } from '../../../ui/spinner.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { createNotificationList, type Entry, type Tab } from './list.ts';
import { isPostNotification, lastChange } from './live.ts';
import { PageHeader } from '../../components/page-header.tsx';
import { PagedList } from '../../components/paged-list.tsx';
import { useViewCache } from '../../navigation/use-view-cache.ts';
import { RequestsLink } from '../../graph/follow-requests/requests.tsx';
import { PendingChannelsLink } from '../../content/channels/pending.tsx';
import { ModerationNotices } from '../../moderation/account-status/notices.tsx';
import { changePreferences, changedAt, preferences, loadPreferences } from '../../graph/filters/preferences.ts';
import { FilterSettings } from '../../graph/filters/settings.tsx';
import { PostRow } from '../../content/posts/post.tsx';
import { useHistoryState } from '../../navigation/use-history-state.ts';
import { Empty } from '../../components/empty.tsx';
import './page.css';
import { ChannelNotificationRow } from './channel-row.tsx';
import { NotificationRow } from './row.tsx';
import { ThreadNotificationRow } from './thread-row.tsx';
import { changePrivacyMutation } from '../../identity/privacy/operations.generated.ts';
import { useMarkRead } from './mark-read.ts';
import { readMarkerQuery } from './operations.generated.ts';
import { ScheduleFailureNotice } from '../../content/scheduled-posts/failure-notice.tsx';
import { useWatchedPosts } from '../../content/edits/use-changes.ts';
import { cachedPost } from '../../model/posts.ts';

const tabs = { ALL: t('notifications.all'), MENTIONS: t('notifications.mentions'), STRANGERS: t('notifications.filtered') };

const hints = {
  ALL: t('notifications.empty'),
  MENTIONS: t('notifications.emptyMentions'),
  STRANGERS: t('notifications.filterHint'),
};

/** The page suggests filtering when this many users that the viewer does not follow have sent unread mentions or replies. */
const suggestionThreshold = 3;

/** Loads the read marker once per visit, so that the same notifications are still highlighted after Back. */
function loadReadMarker() {
  const since = signal<string | null | undefined>(undefined);
  void Promise.all([execute(readMarkerQuery), loadPreferences()]).then(
    ([marker]) => (since.value = marker.since),
    // The list shows its own error and retry button.
    () => (since.value = null),
  );
  return since;
}

export function Notifications() {
  const since = useViewCache('notifications', loadReadMarker);
  const [chosen, choose] = useHistoryState<Tab>('tab', 'ALL');
  const [areFiltersOpen, setFiltersOpen] = useState(false);
  const visibleTabs: Tab[] = preferences.value?.privacy.strangersApart ? ['ALL', 'MENTIONS', 'STRANGERS'] : ['ALL', 'MENTIONS'];
  const tab = visibleTabs.includes(chosen) ? chosen : 'ALL';
  return (
    <>
      <PageHeader title={t('notifications.title')} isMain>
        <button class="button small filters-button" type="button" onClick={() => setFiltersOpen(true)}>
          <Icon name="mute" />
          {t('filters.title')}
        </button>
      </PageHeader>
      <ScheduleFailureNotice />
      <div class="tabs" role="group" aria-label={t('notifications.title')}>
        {visibleTabs.map((name) => (
          <button key={name} type="button" aria-pressed={tab === name} onClick={() => choose(name)}>
            {tabs[name]}
          </button>
        ))}
      </div>
      <RequestsLink />
      <PendingChannelsLink />
      {tab === 'ALL' && <ModerationNotices />}
      {since.value === undefined ? (
        <div class="list-end">
          <Spinner />
        </div>
      ) : (
        <NotificationList key={tab} tab={tab} since={since.value} />
      )}
      {areFiltersOpen && (
        <Dialog title={t('settings.filtersAndPrivacy')} onClose={() => setFiltersOpen(false)}>
          <FilterSettings />
        </Dialog>
      )}
    </>
  );
}

function NotificationList({ tab, since }: { readonly tab: Tab; readonly since: string | null }) {
  const list = useViewCache(`news ${tab} ${changedAt.value}`, () => createNotificationList(tab, since));
  const top = list.pages.value[0] ?? [];
  useEffect(list.refreshIfChanged, [list, lastChange.value]);
  useMarkRead(tab, top);
  return (
    <>
      {preferences.value?.privacy.strangersApart === false && <FilterSuggestion entries={top} />}
      <PagedList
        label={t('notifications.title')}
        list={list}
        keyOf={({ id }) => `${tab} ${id}`}
        renderItem={(entry) => <EntryRow key={entry.id} entry={entry} isNew={entry.isNew && tab !== 'STRANGERS'} onGone={list.refresh} />}
        empty={<Empty title={t('common.empty')} text={hints[tab]} />}
      />
    </>
  );
}

/** `onGone` is called if its post is deleted, because a thread's entry then shows an earlier reply. */
function EntryRow({ entry, isNew, onGone }: { readonly entry: Entry; readonly isNew: boolean; readonly onGone: () => void }) {
  const { latest } = entry;
  useWatchedPosts(latest.post ? [latest.post.id] : []);
  const isGone = latest.post !== null && cachedPost(latest.post.id).value === null;
  useEffect(() => void (isGone && onGone()), [isGone]);
  if (isGone) return null;
  return (
    <div class={isNew ? 'notification-row new' : 'notification-row'}>
      {isNew && <span class="visually-hidden">{t('notifications.new')}</span>}
      {isPostNotification(latest) ? (
        latest.post && <PostRow id={latest.post.id} parent={latest.reply?.parent} showsParentExcerpt />
      ) : latest.kind === 'THREAD' ? (
        <ThreadNotificationRow group={entry} />
      ) : latest.channel || latest.removal ? (
        <ChannelNotificationRow group={entry} />
      ) : (
        <NotificationRow group={entry} />
      )}
    </div>
  );
}

/** Offers the filter in place, so that a user who is being harassed need not search the settings. */
function FilterSuggestion({ entries }: { readonly entries: readonly Entry[] }) {
  const senders = entries.flatMap(({ isNew, latest, actors }) => (isNew && isPostNotification(latest) ? actors : []));
  const strangers = new Set(senders.flatMap(({ id, viewerFollows }) => (viewerFollows ? [] : id)));
  if (strangers.size < suggestionThreshold) return null;
  const enableFilter = async () => {
    await changePreferences(changePrivacyMutation, { strangersApart: true });
    document.querySelector<HTMLElement>('.filters-button')?.focus();
    showToast(hints.STRANGERS);
  };
  return (
    <div class="filter-suggestion">
      <p>{t('notifications.filterOffer')}</p>
      <button class="button main" type="button" onClick={() => void enableFilter().catch(({ message }: ApiError) => showToast(message))}>
        {t('notifications.filter')}
      </button>
    </div>
  );
}
