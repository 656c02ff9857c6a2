import { useState } from 'preact/hooks';
import { normalizeHandle } from '../../../../src/text/handles.ts';
import { siteUrl } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { Avatar } from '../../../ui/avatar.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { PasswordField } from '../../../ui/password-field.tsx';
import { logIn } from './session.ts';
import { useTitle } from '../../components/page-header.tsx';
import { offerMissingRecoveryCode } from './recovery-code.tsx';
import { PasswordlessLogin } from './passwordless-login.tsx';
import { returnAfterLogin, route } from '../../navigation/router.ts';
import { DemoUsers } from './demo-users.tsx';
import { isMembersOnly, site } from '../../../base/site.ts';
import './login.css';

export function Login() {
  const [handle, setHandle] = useState('');
  useTitle(t('login.logIn'));

  const submit = async ({ password = '' }: FormValues) => {
    await logIn(handle, password);
    returnAfterLogin();
    await offerMissingRecoveryCode();
  };
  return (
    <div class="login-page">
      <div>
        <Avatar handle={normalizeHandle(handle) ?? ''} size="l" />
        <h1>{t('login.title')}</h1>
        {isMembersOnly.value && route.value.path !== '/login' && <p>{t('membersOnly.logInToSee')}</p>}
        <Form isGuarded={false} submit={t('login.logIn')} onSubmit={submit}>
          <label class="field">
            <span>{t('login.usernameOrEmail')}</span>
            <input
              class="input"
              name="username"
              autofocus
              autocomplete="username webauthn"
              autocapitalize="none"
              spellcheck={false}
              required
              value={handle}
              onInput={(event) => setHandle(event.currentTarget.value)}
            />
          </label>
          <PasswordField />
        </Form>
        <PasswordlessLogin hasUsernameField />
        <p>
          <a href={siteUrl('/forgot')}>{t('password.forgot')}</a>
        </p>
        {!site.isBackendOnly && (
          <p>
            {t('login.newHere')} <a href={siteUrl('/join')}>{t('signUp.submit')}</a>
          </p>
        )}
      </div>
      {!site.isBackendOnly && <DemoUsers />}
    </div>
  );
}
