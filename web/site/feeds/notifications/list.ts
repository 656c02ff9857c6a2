import { computed } from '@preact/signals';
import { foldNotifications } from './fold.ts';
import { arrived, isWritten, storeNotification } from './live.ts';
import type { NotificationEdge } from './live.ts';
import { createPaged } from '../../model/pagination.ts';
import { notificationsQuery } from './operations.generated.ts';

export type Tab = 'ALL' | 'MENTIONS' | 'STRANGERS';

/** With so many people a line is full: the rest of ten thousand likes is not loaded. */
export const fullLine = 15;

/** The lines of one tab. What came after `since` is new. */
export function createNotificationList(tab: Tab, since: string | null) {
  const variables = {
    only: tab === 'ALL' ? null : tab,
    since,
    get exceptGroups(): string[] {
      const lines = pages.peek().flat();
      return lines.flatMap(({ group, actors }) => (group && actors.length >= fullLine ? group : [])).slice(-100);
    },
  };
  const paged = createPaged(notificationsQuery, variables, storeNotification);
  const known = arrived.peek().length;
  const belongs = ({ node }: NotificationEdge) => tab === 'ALL' || (tab === 'MENTIONS' && isWritten(node));
  const edges = computed(() => {
    const [first = [], ...older] = paged.pages.value;
    return [[...arrived.value.slice(known).filter(belongs).toReversed(), ...first], ...older];
  });
  const pages = computed(() => foldNotifications(edges.value.map((page) => page.map(({ node }) => node))));
  return { ...paged, pages, newest: computed(() => edges.value[0]?.[0]) };
}
