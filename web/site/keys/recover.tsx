import { token } from '../../base/api.ts';
import { t } from '../../base/texts.ts';
import { Form } from '../../parts/form.tsx';
import { HandleField } from '../../parts/handle-field.tsx';
import { PasswordField } from '../../parts/password-field.tsx';
import { say } from '../../parts/toast.tsx';
import { enter } from '../router.ts';
import { call } from './data.ts';
import { Door } from './parts.tsx';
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
