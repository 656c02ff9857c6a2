import { batch } from '@preact/signals';
import { token } from '../../../base/api.ts';
import { language, rich, t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { HandleField } from '../../../ui/handle-field.tsx';
import { PasswordField } from '../../../ui/password-field.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { viewer } from '../../model/viewer.ts';
import { logOut } from '../accounts/session.ts';
import { role } from '../roles/role.ts';
import { redeemSetupLinkMutation } from './operations.generated.ts';
import { goToStep, progress } from './progress.ts';
import { Step } from './step.tsx';
import { formLimits } from '../../../ui/form-limits.ts';

interface AccountProps {
  readonly linkToken: string;
  readonly sendsMail: boolean;
}

export function AccountStep(props: AccountProps) {
  return (
    <Step number={1} title={t('setup.title')} hint={t('setup.accountHint')}>
      {viewer.value ? <CurrentAccount {...props} handle={viewer.value.handle} /> : <NewAccount {...props} />}
    </Step>
  );
}

function NewAccount({ linkToken, sendsMail }: AccountProps) {
  const submit = async ({ handle = '', password = '', name, email }: FormValues) => {
    const account = { handle, password, name, ...(email && { email, language }) };
    const session = await mutateOnce(redeemSetupLinkMutation, { input: { token: linkToken, account } });
    batch(() => {
      token.value = session.token;
      progress.value = { suggestsAccess: true };
      goToStep('recovery', { replace: true });
    });
  };
  return (
    <>
      <Form submit={t('setup.createAccount')} onSubmit={submit}>
        <HandleField autocomplete="username" hint={t('signUp.usernameHint')} />
        <label class="field">
          <span>{t('profile.displayName')}</span>
          <input class="input" name="name" data-length-max={formLimits.nameGraphemesMax} dir="auto" autocomplete="name" />
        </label>
        <PasswordField isNew hint={t('password.hint')} />
        {sendsMail && (
          <label class="field">
            <span>{t('signUp.email')}</span>
            <input class="input" name="email" type="email" dir="ltr" autocomplete="email" />
            <small>{t('signUp.emailHint')}</small>
          </label>
        )}
      </Form>
      <p class="setup-aside">
        {t('signUp.haveAccount')} <a href={siteUrl('/login')}>{t('login.logIn')}</a>
      </p>
    </>
  );
}

function CurrentAccount({ linkToken, handle }: AccountProps & { readonly handle: string }) {
  const submit = async () => {
    await mutateOnce(redeemSetupLinkMutation, { input: { token: linkToken } });
    role.value = 'OPERATOR';
    progress.value = { suggestsAccess: true };
    goToStep('site', { replace: true });
  };
  return (
    <>
      <Form submit={t('setup.useAccount')} onSubmit={submit}>
        <p>{rich('setup.loggedInAs', { name: <bdi dir="ltr">@{handle}</bdi> })}</p>
      </Form>
      <button class="button" type="button" onClick={logOut}>
        {t('setup.otherAccount')}
      </button>
    </>
  );
}
