import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { storedSignal } from '../../../base/storage.ts';
import { lazy } from '../../../ui/lazy.tsx';
import { viewer } from '../../model/viewer.ts';
import { awaitingConfirmation } from './unconfirmed.ts';
import { emailStatusQuery, type EmailStatusQuery } from './prompt.generated.ts';

const Card = lazy(async () => (await import('./prompt-card.tsx')).PromptCard, { hideSpinner: true });

const newForMs = 14 * 24 * 3_600_000;

/** The id of a user who needs no prompt on this device, which saves a query on the home page. */
const dismissedFor = storedSignal('address-prompted', '');

/** Asks new users for an email address, and reminds them until it is confirmed. `onSettled` is called once its height is final. */
export function AddressPrompt({ onSettled }: { readonly onSettled: () => void }) {
  const [status, setStatus] = useState<EmailStatusQuery>();
  const { id = '', createdAt = '' } = viewer.value ?? {};
  const isNew = Date.now() - Date.parse(createdAt) < newForMs;
  const isOpen = id !== '' && (awaitingConfirmation.value === id || (isNew && dismissedFor.value !== id));
  const dismiss = () => {
    dismissedFor.value = id;
    if (awaitingConfirmation.peek() === id) awaitingConfirmation.value = '';
  };
  const show = async (addresses: EmailStatusQuery) => {
    if (!addresses.sendsMail || addresses.email) return dismiss();
    if (addresses.unconfirmedEmail) awaitingConfirmation.value = id;
    await Card.preload();
    setStatus(addresses);
  };
  const load = () =>
    void execute(emailStatusQuery)
      .then(show, () => undefined)
      .then(onSettled);
  useEffect(() => {
    if (!isOpen) return void onSettled();
    load();
    // The confirmation link is usually opened in another tab.
    addEventListener('focus', load);
    return () => removeEventListener('focus', load);
  }, [isOpen]);
  return isOpen && status ? <Card unconfirmed={status.unconfirmedEmail?.address} onSent={load} onDismiss={dismiss} /> : null;
}
