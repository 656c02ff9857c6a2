import { token } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Form } from '../../../ui/form.tsx';
import { HandleField } from '../../../ui/handle-field.tsx';
import { PasswordField } from '../../../ui/password-field.tsx';
import { say } from '../../../ui/toast.tsx';
import { enter } from '../../navigation/router.ts';
import { call } from './sign-in-methods.ts';
import { Door } from './sign-in-controls.tsx';
import { offerRecoveryCode } from './recovery-code.tsx';

export function Recover() {
  return (
    <Door title={t('Come back with your code')}>
      <Form submit={t('Log in')} onSubmit={recover}>
        <HandleField autofocus autocomplete="username" />
        <label class="field">
          <span>{t('Recovery code')}</span>
          <input class="input" name="code" dir="ltr" autocomplete="off" autocapitalize="characters" spellcheck={false} required />
        </label>
        <PasswordField name="newPassword" label={t('New password')} isNew hint={t('At least 8 characters. All other sessions end.')} />
      </Form>
    </Door>
  );
}

async function recover(entered: object): Promise<void> {
  const session = await call<{ token: string }>('recoverAccount', entered);
  enter();
  token.value = session.token;
  say(t('Your password is changed. All other sessions have ended.'));
  await offerRecoveryCode();
}
