import { site } from '../../../base/site.ts';
import { storedSignal } from '../../../base/storage.ts';
import type { WebPushInput } from './operations.generated.ts';

export type PushKinds = Required<Pick<WebPushInput, 'mentions' | 'answers' | 'messages'>> & Pick<WebPushInput, 'channels'>;

/** A choice that was stored before a kind existed includes that kind. */
export const allKinds = { mentions: true, answers: true, messages: true, channels: true } satisfies PushKinds;

/** The kinds of notification that this device receives, and the session that chose them. */
export const pushChoice = storedSignal<{ readonly token: string | null; readonly kinds: PushKinds } | null>('push', null);

export const supportsPush = (): boolean => 'serviceWorker' in navigator && 'PushManager' in window;

/** Whether someone has turned push notifications on or declined them in this browser. */
export const isPushDecided = storedSignal('push decided', false);

export const offersPush = (): boolean =>
  site.sendsPush && !isPushDecided.value && !pushChoice.value && supportsPush() && Notification.permission !== 'denied';
