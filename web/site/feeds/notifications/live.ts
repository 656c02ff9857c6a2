import { batch, computed, effect, signal, untracked } from '@preact/signals';
import { subscribe } from '../../../base/live.ts';
import { refreshPendingChannels } from '../../content/channels/pending.tsx';
import { recordReply, storePost } from '../../model/posts.ts';
import { unread } from '../../model/unread.ts';
import { storeUser } from '../../model/users.ts';
import { viewer } from '../../model/viewer.ts';
import { newNotificationsSubscription, notificationChangesSubscription, type NewNotificationsSubscription } from './live.generated.ts';

type Notification = NewNotificationsSubscription['edge']['node'];

/** A new object for each time that the viewer's notifications may have changed. */
export const lastChange = signal<{ readonly position: string } | undefined>(undefined);

/** The handles of those who have mentioned, replied to or quoted the viewer since the page loaded. */
export const recentSenders = signal<ReadonlySet<string>>(new Set());

/** Whether the notification is about a new post, rather than a reaction or a follow. */
export function isPostNotification({ kind }: Pick<Notification, 'kind'>): boolean {
  return ['MENTION', 'REPLY', 'CONVERSATION', 'QUOTE'].includes(kind);
}

const viewerId = computed(() => viewer.value?.id);

effect(() => {
  recentSenders.value = new Set();
  return viewerId.value === undefined ? undefined : untracked(subscribeToNotifications);
});

/** Returns a function that unsubscribes. */
function subscribeToNotifications(): () => void {
  const stops = [
    subscribe({
      query: notificationChangesSubscription,
      onNext({ change }) {
        unread.value = change.unreadGroups;
        lastChange.value = change;
      },
    }),
    subscribe({ query: newNotificationsSubscription, onNext: ({ edge }) => batch(() => receive(edge.node)) }),
  ];
  return () => stops.forEach((stop) => stop());
}

/** Updates the other pages, such as an open thread, or the profile of someone who has approved the viewer. */
function receive(notification: Notification): void {
  const { kind, actor, post } = notification;
  storeUser(actor);
  if (/^(CHANNEL_|OWNERSHIP_|JOINED_)/.test(kind)) refreshChannelsSoon();
  if (!post || !isPostNotification(notification)) return;
  storePost(post);
  recentSenders.value = new Set(recentSenders.peek()).add(actor.handle);
  if (post.inReplyTo && !post.editedAt) recordReply(post);
}

const channelsDelayMs = 1_000;
let channelsTimer: ReturnType<typeof setTimeout> | undefined;

/** Hundreds of posts can be removed at once, and must not each cause a request. */
function refreshChannelsSoon(): void {
  channelsTimer ??= setTimeout(() => {
    channelsTimer = undefined;
    void refreshPendingChannels();
  }, channelsDelayMs);
}
