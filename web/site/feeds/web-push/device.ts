import { effect } from '@preact/signals';
import { token } from '../../../base/api.ts';
import { unread } from '../../model/unread.ts';
import { pushChoice } from './preference.ts';

/** Keeps the badge of the icon and the subscription to Web Push true. */
export function startPushAndBadge(): void {
  if ('setAppBadge' in navigator) effect(() => void navigator.setAppBadge(unread.value).catch(() => undefined));
  token.subscribe(() => {
    // Without a connection, the next start of the page does it.
    if (pushChoice.peek()) void import('./subscription.ts').then(({ renewPush }) => renewPush()).catch(() => undefined);
  });
}
