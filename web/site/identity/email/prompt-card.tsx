import { useState } from 'preact/hooks';
import { rich, t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { AddressForm, requestEmailChange } from './address-form.tsx';

interface Props {
  /** The address that is waiting for confirmation, if there is one. */
  readonly unconfirmed: string | undefined;
  readonly onSent: () => void;
  readonly onDismiss: () => void;
}

export function PromptCard({ unconfirmed, onSent, onDismiss }: Props) {
  const [isEditing, setEditing] = useState(false);
  const title = unconfirmed ? t('email.change') : t('email.add');
  const sent = () => {
    setEditing(false);
    onSent();
  };
  return (
    <section class="card address-prompt" aria-label={t('email.title')}>
      <p>
        {unconfirmed
          ? rich('email.confirmPrompt', {
              address: <bdi>{unconfirmed}</bdi>,
            })
          : t('email.intro')}
      </p>
      {unconfirmed && (
        <button
          class="button small main"
          type="button"
          onClick={() => void requestEmailChange(unconfirmed).catch((error: Error) => showToast(error.message))}
        >
          {t('email.resend')}
        </button>
      )}
      <button class={unconfirmed ? 'button small' : 'button small main'} type="button" onClick={() => setEditing(true)}>
        {title}
      </button>
      {!unconfirmed && (
        <button class="button small" type="button" onClick={onDismiss}>
          {t('common.notNow')}
        </button>
      )}
      {isEditing && (
        <Dialog title={title} onClose={() => setEditing(false)}>
          <AddressForm onSent={sent} />
        </Dialog>
      )}
    </section>
  );
}
