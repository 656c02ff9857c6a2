import { t } from '../../../base/texts.ts';
import { CommunityHeader } from '../../components/community-header.tsx';
import { Empty } from '../../components/empty.tsx';
import { TimelineView } from '../../feeds/timelines/timeline-view.tsx';
import { publicTimeline } from '../../feeds/timelines/timeline.ts';
import './timeline.css';

export function FederatedTimeline() {
  const timeline = publicTimeline('ALL');
  return (
    <>
      <CommunityHeader />
      <p class="timeline-hint">{t('fediverse.timelineHint')}</p>
      <TimelineView label={t('fediverse.title')} timeline={timeline} empty={<Empty title={t('timelines.empty')} />} />
    </>
  );
}
