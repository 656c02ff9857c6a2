import { token } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { HandleField } from '../../../ui/handle-field.tsx';
import { PasswordField } from '../../../ui/password-field.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { returnAfterLogin } from '../../navigation/router.ts';
import { LoginPage } from './login-controls.tsx';
import { offerRecoveryCode } from './recovery-code.tsx';
import { recoverAccountMutation } from './operations.generated.ts';
import { mutateOnce } from '../../model/mutate.ts';

export function Recover() {
  return (
    <LoginPage title={t('recoveryCode.recover')}>
      <Form isGuarded={false} submit={t('login.logIn')} onSubmit={recover}>
        <HandleField autofocus autocomplete="username" />
        <label class="field">
          <span>{t('recoveryCode.title')}</span>
          <input class="input" name="code" dir="ltr" autocomplete="off" autocapitalize="characters" spellcheck={false} required />
        </label>
        <PasswordField name="newPassword" label={t('password.new')} isNew hint={t('password.changeHint')} />
      </Form>
    </LoginPage>
  );
}

async function recover({ handle = '', code = '', newPassword = '' }: FormValues): Promise<void> {
  const session = await mutateOnce(recoverAccountMutation, { input: { handle, code, newPassword } });
  returnAfterLogin();
  token.value = session.token;
  showToast(t('password.changed'));
  await offerRecoveryCode();
}
