import { useEffect, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { lazy } from '../../../ui/lazy.tsx';
import { Spinner } from '../../../ui/spinner.tsx';
import { outbox } from '../../model/outbox.ts';
import { publicTimeline, getTimeline, type Timeline } from './timeline.ts';
import { showsReplies } from './preference.ts';
import { deletedChannels, restoredChannels } from '../../model/unread.ts';
import { CommunityHeader } from '../../components/community-header.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { followsNobody, hasFollowedSuggestion } from '../suggestions/suggestions.ts';
import { SuggestedUsers } from '../suggestions/suggested-users.tsx';
import { ForYouLink } from '../ranked/link.tsx';
import { TimelineView } from './timeline-view.tsx';
import { AddressPrompt } from '../../identity/email/prompt.tsx';
import { Composer, Outbox, StrandedDrafts } from '../../content/posts/composer/lazy.tsx';
import { announcements, loadAnnouncements } from '../../moderation/announcements/live.ts';
import { Empty } from '../../components/empty.tsx';
import { homeQuery, homeChangesSubscription } from './operations.generated.ts';
import { loadSuggestedChannels, suggestedChannels } from '../../content/channels/suggested/suggestions.ts';
import { role } from '../../identity/roles/role.ts';
import { siteUrl } from '../../../base/urls.ts';
import { isSmallCommunity } from '../../../base/site.ts';
import { offersPush } from '../web-push/preference.ts';

const RestoredChannelsNotice = lazy(async () => (await import('../../content/channels/restored.tsx')).RestoredChannelsNotice, {
  hideSpinner: true,
});
const DeletedChannelsNotice = lazy(async () => (await import('../../content/channels/deleted.tsx')).DeletedChannelsNotice, {
  hideSpinner: true,
});
const UnreadAnnouncements = lazy(async () => (await import('../../moderation/announcements/card.tsx')).UnreadAnnouncements, {
  hideSpinner: true,
});
const SuggestedChannels = lazy(async () => (await import('../../content/channels/suggested/card.tsx')).SuggestedChannels, {
  hideSpinner: true,
});
const PushOffer = lazy(async () => (await import('../web-push/offer.tsx')).PushOffer, { hideSpinner: true });

export function Home() {
  const replies = showsReplies.peek();
  const timeline = getTimeline(`home ${replies}`, { query: homeQuery, live: homeChangesSubscription, variables: { replies } });
  const showsEmptyState = useEmptyState(timeline);
  const [isPromptSettled, setPromptSettled] = useState(false);
  const isReady = useReady(timeline, isPromptSettled);
  return (
    <>
      <PageHeader title={t('nav.home')} isMain />
      <div class="home-composer">
        <Composer />
      </div>
      <div class="home-notices" hidden={!isReady}>
        {restoredChannels.value && <RestoredChannelsNotice />}
        {deletedChannels.value.length > 0 && <DeletedChannelsNotice />}
        {hasUnreadAnnouncements() && <UnreadAnnouncements />}
        <AddressPrompt onSettled={() => setPromptSettled(true)} />
        {offersPush() && <PushOffer />}
        {hasSuggestedChannels() && <SuggestedChannels onJoin={() => void timeline.refresh()} />}
      </div>
      <Outbox />
      <StrandedDrafts />
      {isReady && showsEmptyState && (
        <Empty
          title={t('timelines.homeEmpty')}
          text={isSmallCommunity.value ? t('timelines.homeEmptyCommunityHint') : t('timelines.homeEmptyHint')}
        >
          {!isSmallCommunity.value && <ForYouLink />}
          {(role.value === 'OPERATOR' || isSmallCommunity.value) && (
            <a class="button" href={siteUrl(role.value === 'OPERATOR' ? '/settings/joining' : '/invite')}>
              {t('setup.inviteTitle')}
            </a>
          )}
          <SuggestedUsers />
        </Empty>
      )}
      {isReady ? (
        <TimelineView label={t('timelines.home')} timeline={timeline} empty={null} />
      ) : (
        <div class="list-end">
          <Spinner />
        </div>
      )}
      {isReady && !showsEmptyState && followsNobody.value && timeline.state.value === 'end' && (
        <>
          <ForYouLink />
          <SuggestedUsers />
        </>
      )}
    </>
  );
}

const hasUnreadAnnouncements = () => announcements.value?.some(({ viewerDismissed }) => !viewerDismissed);
const hasSuggestedChannels = () => suggestedChannels.value.length > 0;

/** After this long, the posts appear even if the notices above them have not loaded. */
const noticesWaitMsMax = 10_000;

/** Loads the posts and the notices above them side by side. The posts wait for the notices, which would otherwise push them down. */
function useReady(timeline: Timeline, isPromptSettled: boolean): boolean {
  const [skipsWait, setSkipsWait] = useState(timeline.pages.peek().length > 0);
  const [areNoticesSettled, setNoticesSettled] = useState(false);
  useEffect(() => {
    // The viewer may have joined a channel since the suggestions were loaded.
    if (skipsWait) return void (hasSuggestedChannels() && loadSuggestedChannels());
    void timeline.more();
    void Promise.all([
      loadAnnouncements().then(() => (hasUnreadAnnouncements() ? UnreadAnnouncements.preload() : undefined)),
      loadSuggestedChannels().then(() => (hasSuggestedChannels() ? SuggestedChannels.preload() : undefined)),
      offersPush() ? PushOffer.preload() : undefined,
    ]).then(() => setNoticesSettled(true));
    const timer = setTimeout(() => setSkipsWait(true), noticesWaitMsMax);
    return () => clearTimeout(timer);
  }, []);
  return skipsWait || (areNoticesSettled && isPromptSettled);
}

/** Stays true after the first follow, so that posts do not replace the suggestions while the user is still clicking them. */
function useEmptyState(timeline: Timeline): boolean {
  const isEmpty = timeline.state.value === 'end' && timeline.pages.value.flat().length === 0;
  const hasPendingPosts = outbox.value.length > 0;
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    if (isEmpty) setOpen(true);
    else if (hasPendingPosts) setOpen(false);
  }, [isEmpty, hasPendingPosts]);
  return isEmpty || (isOpen && hasFollowedSuggestion.value);
}

export function Everyone() {
  const timeline = publicTimeline();
  return (
    <>
      <CommunityHeader />
      <TimelineView label={t('timelines.public')} timeline={timeline} empty={<Empty title={t('timelines.empty')} />} />
    </>
  );
}
