import type { ComponentChildren } from 'preact';
import { t } from '../../../base/texts.ts';
import { fullTime, Time } from '../../../ui/time.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { RichText } from '../../components/rich-text.tsx';
import { mutate } from '../../model/mutate.ts';
import { reloadAnnouncements, useCurrentAnnouncements } from './current.ts';
import type { Announcement } from './live.generated.ts';
import { dismissAnnouncementMutation } from './operations.generated.ts';
import './announcements.css';

interface CardProps {
  readonly announcement: Announcement;
  readonly hasEnded?: boolean;
  /** Further buttons. */
  readonly children?: ComponentChildren;
}

export function AnnouncementCard({ announcement: { id, text, publishedAt, endsAt, viewerDismissed }, hasEnded, children }: CardProps) {
  const isUnread = !viewerDismissed && !hasEnded;
  const dismiss = () => mutate(dismissAnnouncementMutation, { id }).then(reloadAnnouncements, (error: Error) => showToast(error.message));
  return (
    <article class={`card announcement${isUnread ? ' unread' : ''}`}>
      <header>
        <b>{t('announcements.one')}</b>
        <Time at={publishedAt} />
        {endsAt && <span>{t('common.until', { time: fullTime(endsAt) })}</span>}
      </header>
      <p dir="auto">
        <RichText text={text} />
      </p>
      <footer>
        {isUnread && (
          <button class="button small" type="button" onClick={() => void dismiss()}>
            {t('announcements.dismiss')}
          </button>
        )}
        {children}
      </footer>
    </article>
  );
}

export function UnreadAnnouncements() {
  const unread = useCurrentAnnouncements()?.filter(({ viewerDismissed }) => !viewerDismissed);
  if (!unread?.length) return null;
  return (
    <section class="announcements" aria-label={t('announcements.title')}>
      {unread.map((each) => (
        <AnnouncementCard key={each.id} announcement={each} />
      ))}
    </section>
  );
}
