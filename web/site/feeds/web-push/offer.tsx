import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { allKinds, isPushDecided } from './preference.ts';
import { describePushError, requirePermission, turnPushOn } from './subscription.ts';
import './offer.css';

/** Stays on Home until it is answered. The browser asks for its permission only after a click. */
export function PushOffer() {
  const [isBusy, setBusy] = useState(false);
  const accept = async () => {
    setBusy(true);
    try {
      await requirePermission();
      await turnPushOn(allKinds);
      showToast(t('push.enabled'));
    } catch (error) {
      // Refusing the browser's question is an answer too. After any other failure, the user can try again.
      if (Notification.permission !== 'granted') isPushDecided.value = true;
      showToast(describePushError(error));
    }
    setBusy(false);
  };
  return (
    <section class="card push-offer" aria-label={t('push.title')} aria-busy={isBusy}>
      <p>{t('push.offer')}</p>
      <button class="button small main" type="button" onClick={() => isBusy || void accept()}>
        {t('push.enable')}
      </button>
      <button class="button small" type="button" onClick={() => (isPushDecided.value = true)}>
        {t('common.notNow')}
      </button>
    </section>
  );
}
