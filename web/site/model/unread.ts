import { execute } from '../../base/api.ts';
import { signal } from '@preact/signals';
import type { UnreadConversationsQuery } from './operations.generated.ts';
import { unreadNotificationsQuery } from './operations.generated.ts';

export const unread = signal(0);

export const unreadStanding = signal(0);

export const noUnreadConversations: UnreadConversationsQuery = { conversations: 0, requests: 0, privacy: { strangersApart: false } };

/** A new object after each change of any conversation. */
export const unreadConversations = signal(noUnreadConversations);

/** All requests together count as one, and as none for who keeps strangers apart. */
export function unreadMessages(): number {
  const { conversations, requests, privacy } = unreadConversations.value;
  return conversations + Number(requests > 0 && !privacy.strangersApart);
}

export async function recount(): Promise<void> {
  const counted = unread.peek();
  const { unreadNotifications } = await execute(unreadNotificationsQuery).catch(() => ({
    unreadNotifications: counted,
  }));
  // Meanwhile there may be a new one, or all were read.
  if (unread.peek() === counted) unread.value = unreadNotifications;
}
