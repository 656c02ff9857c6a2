import { useEffect, useState } from 'preact/hooks';
import { ask } from '../../base/api.ts';
import { stored } from '../../base/storage.ts';
import { lazy } from '../../parts/lazy.tsx';
import { viewer } from '../data/viewer.ts';

const Card = lazy(async () => (await import('./prompt-card.tsx')).PromptCard, { isQuiet: true });

const newForMs = 14 * 24 * 3_600_000;

/** Who needs no prompt on this device. Their Home asks the server nothing. */
const settled = stored('address-prompted', '');

/** Asks new people for an address, until they have answered. */
export function AddressPrompt() {
  const [isNeeded, setNeeded] = useState(false);
  const { handle = '', createdAt = '' } = viewer.value ?? {};
  const isOpen = settled.value !== handle && Date.now() - Date.parse(createdAt) < newForMs;
  const settle = () => void (settled.value = handle);
  useEffect(() => {
    if (isOpen)
      void ask<Record<string, unknown>>('{ sendsMail email { refused } unconfirmedEmail { refused } }').then(
        ({ sendsMail, email, unconfirmedEmail }) => (sendsMail && !email && !unconfirmedEmail ? setNeeded(true) : settle()),
        () => undefined,
      );
  }, []);
  return isOpen && isNeeded ? <Card onDone={settle} /> : null;
}
