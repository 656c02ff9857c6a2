import { useEffect, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Form } from '../../../ui/form.tsx';
import { PasswordField } from '../../../ui/password-field.tsx';
import { fullTime } from '../../../ui/time.tsx';
import { say } from '../../../ui/toast.tsx';
import { mutations } from '../../model/documents.ts';
import { mutate } from '../../model/mutate.ts';
import { call, loadWays, provider, ways } from './sign-in-methods.ts';
import { deviceName } from './device-name.ts';
import type { Ways } from './sign-in-methods.ts';
import { newCode } from './new-recovery-code.ts';
import { Action, Secret, showDialog } from './sign-in-controls.tsx';
import { canUsePasskeys, makePasskey } from '../passkeys/webauthn.ts';
import { withProof } from './reauthentication.tsx';
import { goToProvider } from '../oidc/redirect.tsx';
import { CodeCard } from './recovery-code.tsx';

interface Props {
  /** Other sessions have ended. */
  readonly onChanged: () => void;
}

/** The sections of the settings about logging in. */
export function WaysIn({ onChanged }: Props) {
  useEffect(() => void refresh(), []);
  const known = ways.value;
  return (
    <>
      <Password onChanged={onChanged} />
      {known && (
        <>
          <Passkeys {...known} />
          {provider.value !== null && <Provider name={provider.value} isLinked={known.provider} />}
          <RecoveryCode {...known} />
          <section>
            <h2>{t('Another device')}</h2>
            <Action text={t('Make a link that logs it in')} run={showLoginLink} />
          </section>
        </>
      )}
    </>
  );
}

const refresh = () => loadWays().catch(() => undefined);

/** `done`: what to say afterwards. */
const change = (run: () => Promise<unknown>, done: string) =>
  withProof(async () => {
    await run();
    await refresh();
    say(done);
  });

function Password({ onChanged }: Props) {
  const { password = true, passkeys = [], provider: isLinked = false } = ways.value ?? {};
  const hasOther = passkeys.some(({ domain }) => domain === location.hostname) || (isLinked && provider.value !== null);
  const set = (entered: object) =>
    change(() => mutate(mutations.changePassword, entered).then(onChanged), t('Your password is changed. All other sessions have ended.'));
  const remove = () => change(() => call('removePassword').then(onChanged), t('Your password is removed. All other sessions have ended.'));
  return (
    <section class="way">
      <h2>{t('Password')}</h2>
      <Form submit={password ? t('Change password') : t('Set a password')} kind="" onSubmit={set}>
        {password && <PasswordField name="oldPassword" label={t('Old password')} />}
        <PasswordField name="newPassword" label={t('New password')} isNew hint={t('At least 8 characters. All other sessions end.')} />
      </Form>
      {password && hasOther && <Action text={t('Do without a password')} run={remove} />}
    </section>
  );
}

function Passkeys({ passkeys }: Ways) {
  const remove = (id: string) =>
    change(() => call('removePasskey', { id }), t('The passkey is removed.')).catch((error: Error) => say(error.message));
  return (
    <section>
      <h2>{t('Passkeys')}</h2>
      <p>{t('Log in with your fingerprint, your face or the PIN of your device.')}</p>
      <ul class="passkeys">
        {passkeys.map(({ id, name, domain, createdAt }) => (
          <li key={id}>
            <span id={`passkey-${id}`}>
              <b>
                <bdi>{deviceName(name)}</bdi>
              </b>
              <small>{domain === location.hostname ? fullTime(createdAt) : t('Works at {domain} only.', { domain })}</small>
            </span>
            <button class="button small" type="button" aria-describedby={`passkey-${id}`} onClick={() => void remove(id)}>
              {t('Remove')}
            </button>
          </li>
        ))}
      </ul>
      {canUsePasskeys ? (
        <Action text={t('Add a passkey')} run={() => change(makePasskey, t('The passkey is added.'))} />
      ) : (
        <p>{t('Passkeys need a recent browser, and a domain with HTTPS or localhost.')}</p>
      )}
    </section>
  );
}

function Provider({ name, isLinked }: { readonly name: string; readonly isLinked: boolean }) {
  const named = { provider: name };
  const unlinked = t('Your account is not linked with {provider}.', named);
  return (
    <section>
      <h2>{name}</h2>
      <p>{isLinked ? t('You can log in with {provider}.', named) : unlinked}</p>
      {isLinked ? (
        <Action text={t('Unlink')} run={() => change(() => call('unlinkProvider'), unlinked)} />
      ) : (
        <Action text={t('Link with {provider}', named)} run={() => withProof(() => goToProvider('Link'))} />
      )}
    </section>
  );
}

function RecoveryCode({ recoveryCodeMadeAt: madeAt }: Ways) {
  const [code, setCode] = useState<string>();
  const make = async () => {
    setCode((await call<{ code: string }>('makeRecoveryCode')).code);
    newCode.value = null;
    await refresh();
  };
  return (
    <section class="way">
      <h2>{t('Recovery code')}</h2>
      <p>
        {madeAt === null
          ? t('You have none. It lets you in when your password and passkeys are lost.')
          : t('Yours was made on {date}. A new one replaces it.', { date: fullTime(madeAt) })}
      </p>
      <Action text={t('Make a new code')} run={() => withProof(make)} />
      <div aria-live="polite">{code && <CodeCard code={code} onSaved={() => setCode(undefined)} />}</div>
    </section>
  );
}

async function showLoginLink(): Promise<void> {
  const link = await withProof(() => call<{ url: string }>('makeLoginLink'));
  if (link === undefined) return;
  await showDialog(t('Another device'), () => (
    <>
      <p>{t('Whoever opens this link is logged in as you. It works once, for 5 minutes.')}</p>
      <Secret text={link.url} />
    </>
  ));
}
