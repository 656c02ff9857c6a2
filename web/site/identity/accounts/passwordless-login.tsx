import { useEffect } from 'preact/hooks';
import { token } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { returnAfterLogin } from '../../navigation/router.ts';
import { ActionButton } from './login-controls.tsx';
import { canUsePasskeys, getPasskeyAssertion } from '../passkeys/webauthn.ts';
import { ProviderButton } from '../oidc/provider-button.tsx';
import { loginByPasskeyMutation, beginPasskeyLoginMutation } from '../passkeys/operations.generated.ts';
import { mutateOnce } from '../../model/mutate.ts';

/** Renews the autofill request well before its challenge expires. */
const autofillRenewalMs = 10 * 60_000;

/** Buttons for logging in with a passkey or an identity provider. `hasUsernameField` also enables passkey autofill in that field. */
export function PasswordlessLogin({ hasUsernameField = false }: { readonly hasUsernameField?: boolean }) {
  useEffect(() => {
    if (!canUsePasskeys || !hasUsernameField) return undefined;
    void startAutofill();
    const timer = setInterval(() => void startAutofill(), autofillRenewalMs);
    return () => {
      clearInterval(timer);
      request?.abort();
    };
  }, []);
  const byPasskey = async () => logIn(await getPasskeyAssertion(beginPasskeyLoginMutation, { signal: replaceRequest() }));
  return (
    <div class="login-options">
      <ProviderButton />
      {canUsePasskeys && <ActionButton text={t('passkeys.use')} run={byPasskey} />}
    </div>
  );
}

let request: AbortController | undefined;

/** Aborts the previous WebAuthn request, because browsers allow only one at a time. */
function replaceRequest(): AbortSignal {
  request?.abort();
  return (request = new AbortController()).signal;
}

async function startAutofill(): Promise<void> {
  const signal = replaceRequest();
  if (!(await PublicKeyCredential.isConditionalMediationAvailable?.())) return;
  // The user did not start this request, so ignore errors until a passkey is chosen.
  const credential = await getPasskeyAssertion(beginPasskeyLoginMutation, { mediation: 'conditional', signal }).catch(() => undefined);
  if (credential) await logIn(credential).catch((error: Error) => showToast(error.message));
}

async function logIn(credential: string): Promise<void> {
  const session = await mutateOnce(loginByPasskeyMutation, { input: { credential } });
  returnAfterLogin();
  token.value = session.token;
}
