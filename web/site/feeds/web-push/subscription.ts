import { to } from '../../../base/urls.ts';
import { execute, token } from '../../../base/api.ts';
import { language } from '../../../base/texts.ts';
import { send } from '../../model/mutate.ts';
import { pushChoice } from './preference.ts';
import type { PushKinds } from './preference.ts';
import { webPushKeyQuery, unsubscribeWebPushMutation, subscribeWebPushMutation } from './operations.generated.ts';

/** Needs the permission to notify. */
export async function turnPushOn(kinds: PushKinds): Promise<void> {
  const requestToken = token.peek();
  const { webPushKey } = await execute(webPushKeyQuery);
  await navigator.serviceWorker.register(to('/service-worker.js'));
  const { pushManager } = await navigator.serviceWorker.ready;
  // With the same key, this gives the subscription that there is.
  const subscribe = () => pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: webPushKey });
  const subscription = await subscribe().catch(async (error: unknown) => {
    if ((error as Error).name !== 'InvalidStateError') throw error;
    // The server has another key by now.
    await (await pushManager.getSubscription())?.unsubscribe();
    return subscribe();
  });
  if (requestToken !== token.peek()) return;
  const { endpoint = '', keys: { p256dh = '', auth = '' } = {} } = subscription.toJSON();
  await send(subscribeWebPushMutation, { input: { endpoint, p256dh, auth, ...kinds, language } });
  pushChoice.value = { token: requestToken, kinds };
}

/** Also takes away what is shown: the next person at this device is not to read it. */
export async function turnPushOff(): Promise<void> {
  const isOurs = pushChoice.peek()?.token === token.peek();
  const worker = await navigator.serviceWorker.getRegistration(to('/'));
  for (const shown of (await worker?.getNotifications()) ?? []) shown.close();
  await (await worker?.pushManager.getSubscription())?.unsubscribe();
  // If the server cannot be told, it learns it from the push service.
  if (isOurs) await send(unsubscribeWebPushMutation).catch(() => undefined);
  pushChoice.value = null;
}

/** Since the last start the browser may have changed its subscription, the person the language, or the session may have ended. */
export function renewPush(): Promise<void> {
  const choice = pushChoice.peek();
  return choice?.token === token.peek() && Notification.permission === 'granted' ? turnPushOn(choice.kinds) : turnPushOff();
}
