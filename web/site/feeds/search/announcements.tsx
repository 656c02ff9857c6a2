import { signal, type Signal } from '@preact/signals';
import { t } from '../../../base/texts.ts';
import { viewer } from '../../model/viewer.ts';
import { AnnouncementCard } from '../../moderation/announcements/card.tsx';
import { useViewCache } from '../../navigation/use-view-cache.ts';
import { foundAnnouncementsQuery, type FoundAnnouncementsQuery } from './operations.generated.ts';
import { execute } from '../../../base/api.ts';

type Found = FoundAnnouncementsQuery['announcements'];

function search(text: string): Signal<Found> {
  const found = signal<Found>([]);
  // The list of posts reports a failure.
  if (viewer.peek())
    execute(foundAnnouncementsQuery, { text }).then(
      ({ announcements }) => (found.value = announcements),
      () => undefined,
    );
  return found;
}

export function FoundAnnouncements({ text }: { readonly text: string }) {
  const found = useViewCache('announcements', () => search(text)).value;
  if (found.length === 0) return null;
  return (
    <section class="announcements" aria-label={t('announcements.title')}>
      {found.map((each) => (
        <AnnouncementCard key={each.id} announcement={{ ...each, viewerDismissed: true }} />
      ))}
    </section>
  );
}
