import { batch, computed, effect, signal, untracked } from '@preact/signals';
import { execute } from '../../../base/api.ts';
import { subscribe } from '../../../base/live.ts';
import { refreshPendingChannels } from '../../content/channels/pending.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { storeUser } from '../../model/users.ts';
import { storePost, recordReply } from '../../model/posts.ts';
import { unread, refreshUnreadCount } from '../../model/unread.ts';
import { viewer } from '../../model/viewer.ts';
import {
  notificationsPositionQuery,
  newNotificationsSubscription,
  markNotificationsReadMutation,
  readNotificationsSubscription,
} from './live.generated.ts';
import type { NotificationsQuery } from './operations.generated.ts';

export type NotificationEdge = NotificationsQuery['page']['edges'][number];
export type Notification = NotificationEdge['node'];

/** Notifications received through the subscription since the page loaded, oldest first. */
export const liveNotifications = signal<readonly NotificationEdge[]>([]);

/** Incremented when the subscription cannot resume from its cursor, or lacks the details of a notification, so that lists reload. */
export const resyncCount = signal(0);

/** Whether the notification is about a new post, rather than a reaction or a follow. */
export function isPostNotification({ kind }: Pick<Notification, 'kind'>): boolean {
  return ['MENTION', 'REPLY', 'CONVERSATION', 'QUOTE'].includes(kind);
}

export function storeNotification(edge: NotificationEdge): NotificationEdge {
  storeUser(edge.node.actor);
  if (edge.node.post) storePost(edge.node.post);
  return edge;
}

const handle = computed(() => viewer.value?.handle);

// Keeps the unread badge up to date while a user is logged in.
effect(() => {
  liveNotifications.value = [];
  return handle.value === undefined ? undefined : untracked(subscribeToNotifications);
});

// An undone like sends no event, so poll the count while there are unread notifications.
const recountMs = 30_000;
setInterval(() => unread.peek() > 0 && document.visibilityState === 'visible' && void refreshUnreadCount(), recountMs);

const resyncDelayMs = 1_000;
let resyncTimer: ReturnType<typeof setTimeout> | undefined;

/** Hundreds of posts can be restored at once, and must not each reload the list. */
function resyncSoon(): void {
  resyncTimer ??= setTimeout(() => {
    resyncTimer = undefined;
    resyncCount.value += 1;
    void refreshPendingChannels();
    void refreshUnreadCount();
  }, resyncDelayMs);
}

let recounts = Promise.resolve();
let isRecountWaiting = false;

/** Any number of calls during a request cause one further request. */
function recount(): void {
  if (isRecountWaiting) return;
  isRecountWaiting = true;
  recounts = recounts.then(async () => {
    isRecountWaiting = false;
    if (!(await refreshUnreadCount())) recount();
  });
}

/** Returns a function that unsubscribes. */
function subscribeToNotifications(): () => void {
  let isStopped = false;
  let unsubscribe = () => {};
  let readEvents = 0;
  // Reading a thread reads its notification, and so does another device. The first event only states the marker.
  const stopReads = subscribe({ query: readNotificationsSubscription, onNext: () => readEvents++ > 0 && recount() });
  async function run(): Promise<void> {
    // Fetch a starting position, so that a slow or dropped connection misses nothing.
    const now = await execute(notificationsPositionQuery).catch(() => undefined);
    if (isStopped) return;
    let resumeFrom: { since?: string; after?: string } = { since: now?.page.pageInfo.position };
    unsubscribe = subscribe({
      query: newNotificationsSubscription,
      variables: () => resumeFrom,
      onNext: ({ edge: { cursor, node } }) =>
        batch(() => {
          resumeFrom = { after: cursor };
          if (node.kind !== 'THREAD') unread.value += 1;
          // Only the server knows whether a reply takes the place of an unread entry for its thread.
          if (node.kind === 'THREAD' || (isPostNotification(node) && node.post?.isReply)) recount();
          // The subscription has no room for the fields of these kinds, and a restoration replaces an older notification.
          if (/^(CHANNEL_|OWNERSHIP_|JOINED_|POST_REMOVED|POST_RESTORED)/.test(node.kind)) return resyncSoon();
          liveNotifications.value = [
            ...liveNotifications.peek(),
            storeNotification({ cursor, node: { ...node, isNew: true, reply: null, thread: null, channel: null, removal: null } }),
          ];
          if (isPostNotification(node) && node.post?.inReplyTo && !node.post.editedAt) recordReply(node.post);
        }),
      onReset(since) {
        resumeFrom = { since };
        void refreshUnreadCount().then(() => (resyncCount.value += 1));
      },
    });
  }
  void run();
  return () => {
    isStopped = true;
    unsubscribe();
    stopReads();
  };
}

/** Marks this notification and all older ones as read. */
export function markRead(newest: NotificationEdge | undefined): void {
  if (newest === undefined) return;
  unread.value = 0;
  if (newest.node.isNew) void mutateOnce(markNotificationsReadMutation, { upTo: newest.cursor }).then(refreshUnreadCount, () => undefined);
}
