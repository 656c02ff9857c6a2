import { useEffect, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { PasswordField } from '../../../ui/password-field.tsx';
import { fullTime } from '../../../ui/time.tsx';
import { mutateOnce, mutate } from '../../model/mutate.ts';
import { provider, loginMethods, type LoginMethods } from './login-methods.ts';
import { newCode } from './new-recovery-code.ts';
import { ActionButton, CopyableSecret, showLoginDialog } from './login-controls.tsx';
import { withReauthentication } from './reauthentication.tsx';
import { CodeCard } from './recovery-code.tsx';
import { refreshLoginMethods, changeLoginMethod } from './change-login-method.ts';
import { PasskeySettings } from '../passkeys/settings.tsx';
import { ProviderSettings } from '../oidc/settings.tsx';
import { removePasswordMutation, makeRecoveryCodeMutation, makeLoginLinkMutation, changePasswordMutation } from './operations.generated.ts';

interface Props {
  /** Called after a change that ends the other sessions. */
  readonly onChanged: () => void;
}

/** The settings for login methods. */
export function LoginSettings({ onChanged }: Props) {
  useEffect(() => void refreshLoginMethods(), []);
  const methods = loginMethods.value;
  return (
    <>
      <Password onChanged={onChanged} />
      {methods && (
        <>
          <PasskeySettings {...methods} />
          {provider.value !== null && <ProviderSettings name={provider.value} isLinked={methods.provider} />}
          <RecoveryCode {...methods} />
          <section>
            <h2>{t('login.otherDevice')}</h2>
            <ActionButton text={t('login.createLink')} run={showLoginLink} />
          </section>
        </>
      )}
    </>
  );
}

function Password({ onChanged }: Props) {
  const { password = true, passkeys = [], provider: isLinked = false } = loginMethods.value ?? {};
  const hasOther = passkeys.some(({ domain }) => domain === location.hostname) || (isLinked && provider.value !== null);
  const set = ({ oldPassword, newPassword = '' }: FormValues) =>
    changeLoginMethod(() => mutate(changePasswordMutation, { oldPassword, newPassword }).then(onChanged), t('password.changed'));
  const remove = () => changeLoginMethod(() => mutateOnce(removePasswordMutation).then(onChanged), t('password.removed'));
  return (
    <section class="login-method">
      <h2>{t('password.title')}</h2>
      <Form submit={password ? t('password.change') : t('password.set')} kind="" onSubmit={set}>
        {password && <PasswordField name="oldPassword" label={t('password.current')} />}
        <PasswordField name="newPassword" label={t('password.new')} isNew hint={t('password.changeHint')} />
      </Form>
      {password && hasOther && <ActionButton text={t('password.remove')} run={remove} />}
    </section>
  );
}

function RecoveryCode({ recoveryCodeMadeAt: createdAt }: LoginMethods) {
  const [code, setCode] = useState<string | null>(null);
  const create = async () => {
    setCode((await mutateOnce(makeRecoveryCodeMutation)).code);
    newCode.value = null;
    await refreshLoginMethods();
  };
  return (
    <section class="login-method">
      <h2>{t('recoveryCode.title')}</h2>
      <p>{createdAt === null ? t('recoveryCode.none') : t('recoveryCode.created', { date: fullTime(createdAt) })}</p>
      <ActionButton text={t('recoveryCode.create')} run={() => withReauthentication(create)} />
      <div aria-live="polite">{code && <CodeCard code={code} onSaved={() => setCode(null)} />}</div>
    </section>
  );
}

async function showLoginLink(): Promise<void> {
  const url = (await withReauthentication(() => mutateOnce(makeLoginLinkMutation)))?.url;
  if (!url) return;
  await showLoginDialog(t('login.otherDevice'), () => (
    <>
      <p>{t('login.linkHint')}</p>
      <CopyableSecret text={url} />
    </>
  ));
}
