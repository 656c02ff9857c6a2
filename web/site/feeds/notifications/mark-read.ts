import { useEffect } from 'preact/hooks';
import { mutateOnce } from '../../model/mutate.ts';
import { refreshUnreadCount, unread } from '../../model/unread.ts';
import { readingOffset } from '../timelines/timeline.ts';
import type { Entry, Tab } from './list.ts';
import { markNotificationReadMutation, markNotificationsReadMutation } from './operations.generated.ts';

/** The ids of the notifications that were marked one by one. */
const marked = new Set<string>();

/** Marks the list as read, once its top is on the screen. Until then, the badge tells the user that something has arrived. */
export function useMarkRead(tab: Tab, top: readonly Entry[]): void {
  const isNeeded = tab === 'ALL' ? unread.value > 0 || top.some(({ isNew }) => isNew) : tab === 'MENTIONS' && unread.value > 0;
  const newest = isNeeded ? top[0]?.cursor : undefined;
  useEffect(() => {
    if (newest === undefined) return undefined;
    const listening = new AbortController();
    const markIfSeen = () => {
      if (document.hidden || scrollY >= readingOffset) return;
      listening.abort();
      void (tab === 'ALL' ? markAll(newest) : markEach(top)).then(refreshUnreadCount, () => undefined);
    };
    for (const event of ['visibilitychange', 'scroll']) document.addEventListener(event, markIfSeen, { signal: listening.signal });
    markIfSeen();
    return () => listening.abort();
  }, [newest]);
}

function markAll(upTo: string): Promise<unknown> {
  unread.value = 0;
  return mutateOnce(markNotificationsReadMutation, { upTo });
}

/** All tabs share one read marker, and advancing it would also read what this tab does not show. */
async function markEach(entries: readonly Entry[]): Promise<void> {
  for (const { isNew, latest } of entries) {
    if (!isNew || marked.has(latest.id)) continue;
    await mutateOnce(markNotificationReadMutation, { id: latest.id });
    marked.add(latest.id);
  }
}
