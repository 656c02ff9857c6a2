import { effect, signal, untracked } from '@preact/signals';
import { execute, token } from '../../../base/api.ts';
import { subscribe } from '../../../base/live.ts';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { showToast } from '../../../ui/toast.tsx';
import { route } from '../../navigation/router.ts';
import { announcementChangesSubscription, announcementsQuery, type Announcement } from './live.generated.ts';

/** The current announcements, kept up to date on every page. Undefined until they have loaded. */
export const announcements = signal<readonly Announcement[] | undefined>(undefined);

effect(() => {
  announcements.value = undefined;
  if (token.value === null) return undefined;
  return untracked(() => subscribe({ query: announcementChangesSubscription, onNext: ({ change }) => receive(change.announcements) }));
});

/** Does not wait for the subscription, which connects later than a page's first queries. It never rejects. */
export async function loadAnnouncements(): Promise<void> {
  if (announcements.peek()) return;
  const requestToken = token.peek();
  const result = await execute(announcementsQuery, {}).catch(() => undefined);
  if (result && requestToken === token.peek()) announcements.value ??= result.announcements;
}

function receive(next: readonly Announcement[]): void {
  const known = announcements.peek() ?? next;
  announcements.value = next;
  const hasNew = next.some(({ id, viewerDismissed }) => !viewerDismissed && !known.some((other) => other.id === id));
  if (hasNew && route.peek().path !== '/announcements')
    showToast(t('announcements.new'), { text: t('common.view'), href: siteUrl('/announcements') });
}
