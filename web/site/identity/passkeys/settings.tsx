import { t } from '../../../base/texts.ts';
import { fullTime } from '../../../ui/time.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { deviceName } from '../accounts/device-name.ts';
import type { SignInMethods } from '../accounts/sign-in-methods.ts';
import { Action } from '../accounts/sign-in-controls.tsx';
import { canUsePasskeys, createPasskey } from './webauthn.ts';
import { changeSignIn } from '../accounts/change-sign-in.ts';
import { removePasskeyMutation } from './operations.generated.ts';
import { send } from '../../model/mutate.ts';

export function PasskeySettings({ passkeys }: SignInMethods) {
  const remove = (id: string) =>
    changeSignIn(() => send(removePasskeyMutation, { input: { id } }), t('passkeys.removed')).catch((error: Error) =>
      showToast(error.message),
    );
  return (
    <section>
      <h2>{t('passkeys.title')}</h2>
      <p>{t('passkeys.intro')}</p>
      <ul class="passkeys">
        {passkeys.map(({ id, name, domain, createdAt }) => (
          <li key={id}>
            <span id={`passkey-${id}`}>
              <b>
                <bdi>{deviceName(name)}</bdi>
              </b>
              <small>{domain === location.hostname ? fullTime(createdAt) : t('passkeys.otherDomain', { domain })}</small>
            </span>
            <button class="button small" type="button" aria-describedby={`passkey-${id}`} onClick={() => void remove(id)}>
              {t('common.remove')}
            </button>
          </li>
        ))}
      </ul>
      {canUsePasskeys ? (
        <Action text={t('passkeys.add')} run={() => changeSignIn(createPasskey, t('passkeys.added'))} />
      ) : (
        <p>{t('passkeys.unsupported')}</p>
      )}
    </section>
  );
}
