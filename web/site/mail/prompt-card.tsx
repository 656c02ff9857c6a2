import { useState } from 'preact/hooks';
import { t } from '../../base/texts.ts';
import { Dialog } from '../../parts/dialog.tsx';
import { AddressForm } from './address-form.tsx';

export function PromptCard({ onDone }: { readonly onDone: () => void }) {
  const [isAdding, setAdding] = useState(false);
  return (
    <section class="card address-prompt" aria-label={t('E-mail')}>
      <p>{t('With an e-mail address you get back in if you forget your password. It is shown to nobody.')}</p>
      <button class="button small main" type="button" onClick={() => setAdding(true)}>
        {t('Add an address')}
      </button>
      <button class="button small" type="button" onClick={onDone}>
        {t('Not now')}
      </button>
      {isAdding && (
        <Dialog title={t('Add an address')} onClose={() => setAdding(false)}>
          <AddressForm onSent={onDone} />
        </Dialog>
      )}
    </section>
  );
}
