import { useLayoutEffect, useRef } from 'preact/hooks';
import { language, t } from '../../../base/texts.ts';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { viewer } from '../../model/viewer.ts';
import { withReauthentication } from '../accounts/reauthentication.tsx';
import { awaitingConfirmation } from './unconfirmed.ts';
import { changeEmailMutation } from './operations.generated.ts';
import './email.css';

/** Takes focus when it appears, because it opens in response to a click. */
export function AddressForm({ onSent }: { readonly onSent: () => void }) {
  const field = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => field.current!.focus(), []);
  const submit = async ({ address = '' }: FormValues) => {
    return (await requestEmailChange(address)) ? onSent() : 'unsaved';
  };
  return (
    <Form submit={t('email.sendLink')} onSubmit={submit}>
      <label class="field">
        <span>{t('email.address')}</span>
        <input
          class="input"
          ref={field}
          autofocus
          name="address"
          dir="ltr"
          inputMode="email"
          autocomplete="email"
          autocapitalize="none"
          spellcheck={false}
          required
        />
      </label>
    </Form>
  );
}

/** Sends a confirmation link. Returns false if the user cancels reauthentication. */
export async function requestEmailChange(address: string): Promise<boolean> {
  const sent = await withReauthentication(() => mutateOnce(changeEmailMutation, { input: { address, language } }));
  if (sent === undefined) return false;
  awaitingConfirmation.value = viewer.peek()?.id ?? '';
  showToast(t('email.linkSent', { address }));
  return true;
}
