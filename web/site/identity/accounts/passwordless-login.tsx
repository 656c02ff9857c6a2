import { useEffect } from 'preact/hooks';
import { token } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { returnAfterLogin } from '../../navigation/router.ts';
import { Action } from './login-controls.tsx';
import { canUsePasskeys, sign } from '../passkeys/webauthn.ts';
import { ProviderButton } from '../oidc/provider-button.tsx';
import { loginByPasskeyMutation, beginPasskeyLoginMutation } from '../passkeys/operations.generated.ts';
import { send } from '../../model/mutate.ts';

/** Renews the autofill request well before its challenge expires. */
const autofillRenewalMs = 10 * 60_000;

/** Buttons for logging in with a passkey or an identity provider. `hasNameField` also enables passkey autofill in the username field. */
export function PasswordlessLogin({ hasNameField = false }: { readonly hasNameField?: boolean }) {
  useEffect(() => {
    if (!canUsePasskeys || !hasNameField) return undefined;
    void startAutofill();
    const timer = setInterval(() => void startAutofill(), autofillRenewalMs);
    return () => {
      clearInterval(timer);
      request?.abort();
    };
  }, []);
  const byPasskey = async () => logIn(await sign(beginPasskeyLoginMutation, { signal: nextRequest() }));
  return (
    <div class="login-options">
      <ProviderButton />
      {canUsePasskeys && <Action text={t('passkeys.use')} run={byPasskey} />}
    </div>
  );
}

let request: AbortController | undefined;

/** Aborts the previous WebAuthn request, because browsers allow only one at a time. */
function nextRequest(): AbortSignal {
  request?.abort();
  return (request = new AbortController()).signal;
}

async function startAutofill(): Promise<void> {
  const signal = nextRequest();
  if (!(await PublicKeyCredential.isConditionalMediationAvailable?.())) return;
  // The user did not start this request, so ignore errors until a passkey is chosen.
  const credential = await sign(beginPasskeyLoginMutation, { mediation: 'conditional', signal }).catch(() => undefined);
  if (credential) await logIn(credential).catch((error: Error) => showToast(error.message));
}

async function logIn(credential: string): Promise<void> {
  const session = await send(loginByPasskeyMutation, { input: { credential } });
  returnAfterLogin();
  token.value = session.token;
}
