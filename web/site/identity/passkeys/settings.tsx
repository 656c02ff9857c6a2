import { t } from '../../../base/texts.ts';
import { fullTime } from '../../../ui/time.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { deviceName } from '../accounts/device-name.ts';
import type { LoginMethods } from '../accounts/login-methods.ts';
import { ActionButton } from '../accounts/login-controls.tsx';
import { canUsePasskeys, createPasskey } from './webauthn.ts';
import { changeLoginMethod } from '../accounts/change-login-method.ts';
import { removePasskeyMutation } from './operations.generated.ts';
import { mutateOnce } from '../../model/mutate.ts';

export function PasskeySettings({ passkeys }: LoginMethods) {
  const remove = (id: string) =>
    changeLoginMethod(() => mutateOnce(removePasskeyMutation, { input: { id } }), t('passkeys.removed')).catch((error: Error) =>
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
        <ActionButton text={t('passkeys.add')} run={() => changeLoginMethod(createPasskey, t('passkeys.added'))} />
      ) : (
        <p>{t('passkeys.unsupported')}</p>
      )}
    </section>
  );
}
