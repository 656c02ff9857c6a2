import { effect } from '@preact/signals';
import { token } from '../../../base/api.ts';
import { unread } from '../../model/unread.ts';
import { pushChoice } from './preference.ts';

/** Keeps the app badge and the Web Push subscription up to date. */
export function startPushAndBadge(): void {
  if ('setAppBadge' in navigator) effect(() => void navigator.setAppBadge(unread.value).catch(() => undefined));
  token.subscribe(() => {
    // If this fails, the next page load tries again.
    if (pushChoice.peek()) void import('./subscription.ts').then(({ renewPush }) => renewPush()).catch(() => undefined);
  });
}
