import { effect } from '@preact/signals';
import { token } from '../../../base/api.ts';
import { stored } from '../../../base/storage.ts';
import { unread } from '../../model/viewer.ts';

export interface PushKinds {
  readonly mentions: boolean;
  readonly answers: boolean;
  readonly messages: boolean;
}

/** What this device is told of, and for which session. */
export const pushChoice = stored<{ readonly token: string | null; readonly kinds: PushKinds } | null>('push', null);

/** Keeps the badge of the icon and the subscription to Web Push true. */
export function startPhone(): void {
  if ('setAppBadge' in navigator) effect(() => void navigator.setAppBadge(unread.value).catch(() => undefined));
  token.subscribe(() => {
    // Without a connection, the next start of the page does it.
    if (pushChoice.peek()) void import('./subscription.ts').then(({ renewPush }) => renewPush()).catch(() => undefined);
  });
}
