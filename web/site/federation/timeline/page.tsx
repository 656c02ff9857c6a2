import { publicPostsSubscription, publicTimelineQuery } from '../../feeds/timelines/operations.generated.ts';
import './page.css';

export function FederatedTimeline() {
  const timeline = getTimeline('fediverse', { query: publicTimelineQuery, live: publicPostsSubscription, variables: { scope: 'ALL' } });
  return (
    <>
      <PageHeader title={t('fediverse.title')} />
      <CommunityTabs />
      <p class="timeline-hint">{t('fediverse.timelineHint')}</p>
      <TimelineView label={t('fediverse.title')} timeline={timeline} empty={<Empty title={t('timelines.empty')} />} />
    </>
  );
}
