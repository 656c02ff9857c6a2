import { execute } from '../../base/api.ts';
import { storedSignal } from '../../base/storage.ts';
import { signal } from '@preact/signals';
import { unreadNotificationsQuery, type UnreadConversationsQuery } from './operations.generated.ts';

export const unread = signal(0);

export const unreadNotices = signal(0);

/** The viewer's invitations to channels, and the requests to join those that the viewer manages. */
export const pendingChannels = signal(0);

/** The number of the viewer's channels that have unread posts, without those that are hidden from Home. */
export const unreadChannels = signal(0);

/** Whether the viewer has a channel or could find one. It is stored, so that the navigation does not change while a page loads. */
export const hasChannels = storedSignal('has channels', false);

/** On a phone, Channels then takes the place of Community in the navigation bar. */
export const offersChannels = (): boolean => hasChannels.value || pendingChannels.value > 0;

/** The private channels whose members the viewer should check after a restore. */
export const restoredChannels = signal<{
  readonly restoredAt: string;
  readonly channels: readonly { readonly id: string; readonly name: string }[];
} | null>(null);

/** The viewer's channels that staff have deleted lately. */
export const deletedChannels = signal<readonly { readonly id: string; readonly name: string }[]>([]);

export const noUnreadConversations: UnreadConversationsQuery = { conversations: 0, requests: 0, privacy: { strangersApart: false } };

/** The value is replaced whenever any conversation changes. */
export const unreadConversations = signal(noUnreadConversations);

/** All message requests together count as one, or as none if the viewer filters notifications from users they do not follow. */
export function unreadMessages(): number {
  const { conversations, requests, privacy } = unreadConversations.value;
  return conversations + Number(requests > 0 && !privacy.strangersApart);
}

export async function refreshUnreadCount(): Promise<void> {
  const counted = unread.peek();
  const found = await execute(unreadNotificationsQuery).catch(() => undefined);
  // The response is stale if a notification arrived or was read during the request.
  if (found && unread.peek() === counted) unread.value = found.unread;
}
