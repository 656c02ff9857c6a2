import { useEffect } from 'preact/hooks';
import { token } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { returnAfterSignIn } from '../../navigation/router.ts';
import { Action } from './sign-in-controls.tsx';
import { canUsePasskeys, sign } from '../passkeys/webauthn.ts';
import { ProviderButton } from '../oidc/provider-button.tsx';
import { loginByPasskeyMutation, beginPasskeyLoginMutation } from '../passkeys/operations.generated.ts';
import { send } from '../../model/mutate.ts';

/** Well before the server forgets the challenge. */
const offerAgainMs = 10 * 60_000;

/** Logging in without a password. `hasNameField`: one that offers passkeys stands beside it. */
export function PasswordlessLogin({ hasNameField = false }: { readonly hasNameField?: boolean }) {
  useEffect(() => {
    if (!canUsePasskeys || !hasNameField) return undefined;
    void offerInNameField();
    const timer = setInterval(() => void offerInNameField(), offerAgainMs);
    return () => {
      clearInterval(timer);
      request?.abort();
    };
  }, []);
  const byPasskey = async () => logIn(await sign(beginPasskeyLoginMutation, { signal: nextRequest() }));
  return (
    <div class="ways">
      <ProviderButton />
      {canUsePasskeys && <Action text={t('passkeys.use')} run={byPasskey} />}
    </div>
  );
}

let request: AbortController | undefined;

/** A browser takes one at a time. */
function nextRequest(): AbortSignal {
  request?.abort();
  return (request = new AbortController()).signal;
}

async function offerInNameField(): Promise<void> {
  const signal = nextRequest();
  if (!(await PublicKeyCredential.isConditionalMediationAvailable?.())) return;
  // Nobody has asked for it, so it fails in silence until a passkey is chosen.
  const credential = await sign(beginPasskeyLoginMutation, { mediation: 'conditional', signal }).catch(() => undefined);
  if (credential) await logIn(credential).catch((error: Error) => showToast(error.message));
}

async function logIn(credential: string): Promise<void> {
  const session = await send(loginByPasskeyMutation, { input: { credential } });
  returnAfterSignIn();
  token.value = session.token;
}
