import { useEffect, useId, useState } from 'preact/hooks';
import { handleMeantBy } from '../../../src/words/handles.ts';
import { to } from '../../base/address.ts';
import { ask } from '../../base/api.ts';
import { t } from '../../base/texts.ts';
import { Avatar } from '../../parts/avatar.tsx';
import { Form } from '../../parts/form.tsx';
import { PasswordField } from '../../parts/password-field.tsx';
import { queries } from '../data/documents.ts';
import { logIn, register } from '../data/viewer.ts';
import { useTitle } from '../head.tsx';
import { enter } from '../router.ts';
import { DemoPeople } from './demo-people.tsx';
import './enter.css';

/** Signing up, or logging in. */
export function Enter({ isNew }: { readonly isNew: boolean }) {
  const [handle, setHandle] = useState('');
  const id = useId();
  const isClosed = useRegistrationClosed() && isNew;
  useTitle(isNew ? t('Join') : t('Log in'));

  const submit = async ({ password = '', name = '' }: Readonly<Record<string, string>>) => {
    if (isNew) await register(handle, password, name);
    else await logIn(handle, password);
    enter();
  };
  return (
    <div class="enter">
      <div>
        <Avatar handle={handleMeantBy(handle) ?? ''} size="l" />
        <h1>{isNew ? t('Join the flock') : t('Welcome back')}</h1>
        {isClosed ? (
          <p>{t('New accounts cannot be opened at the moment.')}</p>
        ) : (
          <Form submit={isNew ? t('Join') : t('Log in')} onSubmit={submit}>
            <label class="field">
              <span>{t('Handle')}</span>
              <input
                class="input"
                name="username"
                autofocus
                autocomplete="username"
                autocapitalize="none"
                spellcheck={false}
                required
                aria-describedby={isNew ? `${id}-handle` : undefined}
                value={handle}
                onInput={(event) => setHandle(event.currentTarget.value)}
              />
              {isNew && <small id={`${id}-handle`}>{t('Letters, digits and _. It is yours for good, and chooses your bird.')}</small>}
            </label>
            {isNew && (
              <label class="field">
                <span>{t('Name')}</span>
                <input class="input" name="name" autocomplete="name" placeholder={handle} />
              </label>
            )}
            <PasswordField isNew={isNew} hint={isNew ? t('At least 8 characters.') : undefined} />
          </Form>
        )}
        {!isNew && (
          <p>
            <a href={to('/forgot')}>{t('Forgot your password?')}</a>
          </p>
        )}
        <p>
          {isNew ? t('You have an account?') : t('New here?')}{' '}
          <a href={to(isNew ? '/login' : '/join')}>{isNew ? t('Log in') : t('Join')}</a>
        </p>
      </div>
      <DemoPeople />
    </div>
  );
}

/** False as long as nobody says otherwise. */
function useRegistrationClosed(): boolean {
  const [isClosed, setClosed] = useState(false);
  useEffect(() => {
    void ask<{ registrationOpen: boolean }>(queries.registrationOpen)
      .then(({ registrationOpen }) => setClosed(!registrationOpen))
      .catch(() => undefined);
  }, []);
  return isClosed;
}
