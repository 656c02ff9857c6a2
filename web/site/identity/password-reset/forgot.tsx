import { useEffect, useState } from 'preact/hooks';
import { to } from '../../../base/urls.ts';
import { execute } from '../../../base/api.ts';
import { rich, t } from '../../../base/texts.ts';
import { Spinner } from '../../../ui/spinner.tsx';
import { Form } from '../../../ui/form.tsx';
import { send } from '../../model/mutate.ts';
import { StepPage, useForgetEndedSession } from '../email/step-page.tsx';
import type { FormValues } from '../../../ui/form.tsx';
import { sendsMailQuery, requestPasswordResetMutation } from './operations.generated.ts';

export function Forgot() {
  useForgetEndedSession();
  const [sendsMail, setSendsMail] = useState<boolean>();
  const [asked, setAsked] = useState('');
  useEffect(() => {
    // Without an answer the form shows, and says what is wrong when it is sent.
    void execute(sendsMailQuery).then(
      (data) => setSendsMail(data.sendsMail),
      () => setSendsMail(true),
    );
  }, []);
  const request = async ({ account = '' }: FormValues) => {
    await send(requestPasswordResetMutation, { input: { account } });
    setAsked(account);
  };

  if (sendsMail === undefined) return <Spinner />;
  if (asked)
    return (
      <StepPage title={t('Check your mail')}>
        <p>
          {rich('If {account} belongs to an account with a confirmed address, a link is on its way. It works for an hour.', {
            account: <bdi>{asked}</bdi>,
          })}
        </p>
        <p>{t('Nothing there, and nothing in spam? Moderators can give you a link too.')}</p>
        <button class="button" type="button" onClick={() => setAsked('')}>
          {t('Try again')}
        </button>
        <OtherOptions />
      </StepPage>
    );
  return (
    <StepPage title={t('Forgot your password?')}>
      {sendsMail ? (
        <Form submit={t('Send me a link')} onSubmit={request}>
          <label class="field">
            <span>{t('Handle or e-mail address')}</span>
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
        <p>{t('This site sends no mail. Its moderators can give you a link for a new password.')}</p>
      )}
      <OtherOptions />
    </StepPage>
  );
}

function OtherOptions() {
  return (
    <>
      <p>
        <a href={to('/recover')}>{t('Use a recovery code')}</a>
      </p>
      <p>
        <a href={to('/about')}>{t('Contact the people who run this site')}</a>
      </p>
    </>
  );
}
