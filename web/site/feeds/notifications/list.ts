import { computed } from '@preact/signals';
import { groupNotifications } from './group.ts';
import { liveNotifications, isPostNotification, storeNotification, type NotificationEdge } from './live.ts';
import { createPaged } from '../../model/pagination.ts';
import { isViewer } from '../../model/viewer.ts';
import { notificationsQuery } from './operations.generated.ts';

export type Tab = 'ALL' | 'MENTIONS' | 'STRANGERS';

/** Once a group has this many users, later pages exclude it, so that thousands of likes are not loaded. */
export const groupSizeMax = 15;

/** Creates the list for one tab. Notifications after `since` are marked as new. */
export function createNotificationList(tab: Tab, since: string | null) {
  const variables = {
    only: tab === 'ALL' ? null : tab,
    since,
    get exceptGroups(): string[] {
      const groups = pages.peek().flat();
      return groups.flatMap(({ group, actors }) => (group && actors.length >= groupSizeMax ? group : [])).slice(-100);
    },
  };
  const paged = createPaged(notificationsQuery, variables, storeNotification);
  const arrivedBefore = liveNotifications.peek().length;
  const forTab = (edge: NotificationEdge) => (tab === 'ALL' ? edge : tab === 'MENTIONS' ? asMention(edge) : []);
  const edges = computed(() => {
    const [first = [], ...older] = paged.pages.value;
    return [[...liveNotifications.value.slice(arrivedBefore).flatMap(forTab).toReversed(), ...first], ...older];
  });
  const pages = computed(() => groupNotifications(edges.value.map((page) => page.map(({ node }) => node))));
  return { ...paged, pages, newest: computed(() => edges.value[0]?.[0]) };
}

/** The subscription reports a reply in a channel only for its thread, but Mentions lists each reply to the viewer. */
function asMention({ cursor, node }: NotificationEdge): NotificationEdge | [] {
  if (isPostNotification(node)) return { cursor, node };
  const isReply = node.kind === 'THREAD' && node.post?.channel && isViewer(node.post.inReplyTo?.author.handle ?? '');
  return isReply ? { cursor, node: { ...node, kind: 'REPLY', group: null } } : [];
}
