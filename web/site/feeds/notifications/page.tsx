import { signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { execute, type ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Spinner } from '../../../ui/spinner.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { showToast } from '../../../ui/toast.tsx';
import type { NotificationGroup } from './group.ts';
import { createNotificationList, type Tab } from './list.ts';
import { resyncCount, isPostNotification, markRead } from './live.ts';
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
import { readMarkerQuery } from './operations.generated.ts';
import { ScheduleFailureNotice } from '../../content/scheduled-posts/failure-notice.tsx';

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
  const list = useViewCache(`news ${tab} ${changedAt.value} ${resyncCount.value}`, () => createNotificationList(tab, since));
  const newest = list.newest.value;
  // All tabs share one read marker, so only the unfiltered tab advances it.
  useEffect(() => (tab === 'ALL' ? markRead(newest) : undefined), [newest]);
  const renderItem = (group: NotificationGroup) => (
    <div
      key={group.kind === 'THREAD' ? group.group : group.id}
      class={group.isNew && tab !== 'STRANGERS' ? 'notification-row new' : 'notification-row'}
    >
      {group.isNew && tab !== 'STRANGERS' && <span class="visually-hidden">{t('notifications.new')}</span>}
      {isPostNotification(group) ? (
        group.post && <PostRow id={group.post.id} parent={group.reply?.parent} showsParentExcerpt />
      ) : group.kind === 'THREAD' ? (
        <ThreadNotificationRow notification={group} />
      ) : group.channel || group.removal ? (
        <ChannelNotificationRow notification={group} />
      ) : (
        <NotificationRow group={group} />
      )}
    </div>
  );
  return (
    <>
      {preferences.value?.privacy.strangersApart === false && <FilterSuggestion groups={list.pages.value[0] ?? []} />}
      <PagedList
        label={t('notifications.title')}
        list={list}
        keyOf={({ id }) => `${tab} ${id}`}
        renderItem={renderItem}
        empty={<Empty title={t('common.empty')} text={hints[tab]} />}
      />
    </>
  );
}

/** Offers the filter in place, so that a user who is being harassed need not search the settings. */
function FilterSuggestion({ groups }: { readonly groups: readonly NotificationGroup[] }) {
  const strangers = new Set(
    groups.flatMap((group) => (group.isNew && isPostNotification(group) && !group.actor.viewerFollows ? group.actor.id : [])),
  );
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
