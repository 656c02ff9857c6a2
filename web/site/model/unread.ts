import { ask } from '../../base/api.ts';
import { queries } from './documents.ts';
import { signal } from '@preact/signals';

export const unread = signal(0);

export const unreadStanding = signal(0);

export const noUnreadConversations = { conversations: 0, requests: 0, privacy: { strangersApart: false } };

/** A new object after each change of any conversation. */
export const unreadIn = signal(noUnreadConversations);

/** All requests together count as one, and as none for who keeps strangers apart. */
export function unreadMessages(): number {
  const { conversations, requests, privacy } = unreadIn.value;
  return conversations + Number(requests > 0 && !privacy.strangersApart);
}

export async function recount(): Promise<void> {
  const counted = unread.peek();
  const { unreadNotifications } = await ask<{ unreadNotifications: number }>(queries.unread).catch(() => ({
    unreadNotifications: counted,
  }));
  // Meanwhile there may be a new one, or all were read.
  if (unread.peek() === counted) unread.value = unreadNotifications;
}
