import { useEffect, useState } from 'preact/hooks';
import { siteUrl } from '../../../base/urls.ts';
import { execute } from '../../../base/api.ts';
import { rich, t } from '../../../base/texts.ts';
import { Spinner } from '../../../ui/spinner.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { StepPage, useForgetEndedSession } from '../email/step-page.tsx';
import { sendsMailQuery, requestPasswordResetMutation } from './operations.generated.ts';

export function Forgot() {
  useForgetEndedSession();
  const [sendsMail, setSendsMail] = useState<boolean>();
  const [requestedFor, setRequestedFor] = useState('');
  useEffect(() => {
    // If this query fails, show the form anyway. Submitting it reports the error.
    void execute(sendsMailQuery).then(
      (data) => setSendsMail(data.sendsMail),
      () => setSendsMail(true),
    );
  }, []);
  const request = async ({ account = '' }: FormValues) => {
    await mutateOnce(requestPasswordResetMutation, { input: { account } });
    setRequestedFor(account);
  };

  if (sendsMail === undefined) return <Spinner />;
  if (requestedFor)
    return (
      <StepPage title={t('password.checkEmail')}>
        <p>
          {rich('password.resetSent', {
            account: <bdi>{requestedFor}</bdi>,
          })}
        </p>
        <p>{t('password.resetNotReceived')}</p>
        <button class="button" type="button" onClick={() => setRequestedFor('')}>
          {t('common.retry')}
        </button>
        <OtherOptions />
      </StepPage>
    );
  return (
    <StepPage title={t('password.forgot')}>
      {sendsMail ? (
        <Form isGuarded={false} submit={t('email.sendLink')} onSubmit={request}>
          <label class="field">
            <span>{t('login.usernameOrEmail')}</span>
            <input
              class="input"
              name="account"
              dir="ltr"
              inputMode="email"
              autocomplete="username"
              autocapitalize="none"
              spellcheck={false}
              required
            />
          </label>
        </Form>
      ) : (
        <p>{t('password.resetWithoutEmail')}</p>
      )}
      <OtherOptions />
    </StepPage>
  );
}

function OtherOptions() {
  return (
    <>
      <p>
        <a href={siteUrl('/recover')}>{t('recoveryCode.use')}</a>
      </p>
      <p>
        <a href={siteUrl('/about')}>{t('password.contact')}</a>
      </p>
    </>
  );
}
