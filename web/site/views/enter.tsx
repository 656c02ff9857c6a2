import { useState } from 'preact/hooks';
import { handleMeantBy } from '../../../src/text/handles.ts';
import { to } from '../../base/address.ts';
import { t } from '../../base/texts.ts';
import { Avatar } from '../../parts/avatar.tsx';
import { Form } from '../../parts/form.tsx';
import { PasswordField } from '../../parts/password-field.tsx';
import { logIn } from '../data/viewer.ts';
import { useTitle } from '../head.tsx';
import { offerMissingRecoveryCode } from '../keys/recovery-code.tsx';
import { OtherWays } from '../keys/ways.tsx';
import { enter } from '../router.ts';
import { DemoPeople } from './demo-people.tsx';
import './enter.css';

/** Logging in. */
export function Enter() {
  const [handle, setHandle] = useState('');
  useTitle(t('Log in'));

  const submit = async ({ password = '' }: Readonly<Record<string, string>>) => {
    await logIn(handle, password);
    enter();
    await offerMissingRecoveryCode();
  };
  return (
    <div class="enter">
      <div>
        <Avatar handle={handleMeantBy(handle) ?? ''} size="l" />
        <h1>{t('Welcome back')}</h1>
        <Form submit={t('Log in')} onSubmit={submit}>
          <label class="field">
            <span>{t('Handle or e-mail address')}</span>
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
        <OtherWays hasNameField />
        <p>
          <a href={to('/forgot')}>{t('Forgot your password?')}</a>
        </p>
        <p>
          {t('New here?')} <a href={to('/join')}>{t('Join')}</a>
        </p>
      </div>
      <DemoPeople />
    </div>
  );
}
