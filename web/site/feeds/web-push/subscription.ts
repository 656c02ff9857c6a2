import { siteUrl } from '../../../base/urls.ts';
import { ApiError, execute, token } from '../../../base/api.ts';
import { language, t } from '../../../base/texts.ts';
import { mutateOnce } from '../../model/mutate.ts';
import { allKinds, isPushDecided, pushChoice, type PushKinds } from './preference.ts';
import { webPushKeyQuery, unsubscribeWebPushMutation, subscribeWebPushMutation } from './operations.generated.ts';

/** Call it before anything else in a click handler, because Safari asks only directly after a click. */
export async function requirePermission(): Promise<void> {
  if (Notification.permission !== 'granted' && (await Notification.requestPermission()) !== 'granted')
    throw new ApiError(t('push.denied'), 'FORBIDDEN');
}

export const describePushError = (error: unknown): string => (error instanceof ApiError ? error.message : t('push.unreachable'));

/** Requires notification permission. */
export async function turnPushOn(kinds: PushKinds): Promise<void> {
  const requestToken = token.peek();
  const { webPushKey } = await execute(webPushKeyQuery);
  await navigator.serviceWorker.register(siteUrl('/service-worker.js'));
  const { pushManager } = await navigator.serviceWorker.ready;
  // Returns the existing subscription if the key is unchanged.
  const subscribe = () => pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: webPushKey });
  const subscription = await subscribe().catch(async (error: unknown) => {
    if ((error as Error).name !== 'InvalidStateError') throw error;
    // The server's key has changed.
    await (await pushManager.getSubscription())?.unsubscribe();
    return subscribe();
  });
  if (requestToken !== token.peek()) return;
  const { endpoint = '', keys: { p256dh = '', auth = '' } = {} } = subscription.toJSON();
  await mutateOnce(subscribeWebPushMutation, { input: { endpoint, p256dh, auth, ...kinds, language } });
  pushChoice.value = { token: requestToken, kinds };
  isPushDecided.value = true;
}

/** Also closes visible notifications, so that the device's next user cannot read them. */
export async function turnPushOff(): Promise<void> {
  const isCurrentSession = pushChoice.peek()?.token === token.peek();
  const worker = await navigator.serviceWorker.getRegistration(siteUrl('/'));
  for (const shown of (await worker?.getNotifications()) ?? []) shown.close();
  await (await worker?.pushManager.getSubscription())?.unsubscribe();
  // If this request fails, the push service later tells the server that the subscription has ended.
  if (isCurrentSession) await mutateOnce(unsubscribeWebPushMutation).catch(() => undefined);
  pushChoice.value = null;
}

/** Resubscribes on page load, because the browser's subscription, the language or the session may have changed. */
export function renewPush(): Promise<void> {
  const choice = pushChoice.peek();
  if (choice?.token === token.peek() && Notification.permission === 'granted') return turnPushOn({ ...allKinds, ...choice.kinds });
  // Whoever logs in next has not decided against them.
  if (choice) isPushDecided.value = false;
  return turnPushOff();
}
