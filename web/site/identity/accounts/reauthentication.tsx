import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Form } from '../../../ui/form.tsx';
import { PasswordField } from '../../../ui/password-field.tsx';
import { loadLoginMethods, provider } from './login-methods.ts';
import { ActionButton, showLoginDialog } from './login-controls.tsx';
import { canUsePasskeys, getPasskeyAssertion } from '../passkeys/webauthn.ts';
import { goToProvider } from '../oidc/redirect.tsx';
import { proveByPasskeyMutation, beginPasskeyProofMutation } from '../passkeys/operations.generated.ts';
import { proveByPasswordMutation } from './operations.generated.ts';
import { mutateOnce } from '../../model/mutate.ts';

/** Runs `change`. If the server requires reauthentication, prompts for it and retries. Returns undefined if the user cancels. */
export async function withReauthentication<T>(change: () => Promise<T>): Promise<T | undefined> {
  try {
    return await change();
  } catch (error) {
    if ((error as ApiError).code !== 'proof-needed') throw error;
    return (await reauthenticate()) ? change() : undefined;
  }
}

async function reauthenticate(): Promise<boolean> {
  const loginMethods = await loadLoginMethods();
  const byPasskey = canUsePasskeys && loginMethods.passkeys.length > 0;
  const linked = loginMethods.provider && provider.peek();
  return showLoginDialog(t('login.reauthenticate'), (done) => (
    <>
      {loginMethods.password && (
        <Form
          submit={t('common.confirm')}
          onSubmit={({ password = '' }) => mutateOnce(proveByPasswordMutation, { input: { password } }).then(done)}
        >
          <PasswordField />
        </Form>
      )}
      {byPasskey && (
        <ActionButton
          text={t('passkeys.use')}
          run={async () =>
            mutateOnce(proveByPasskeyMutation, { input: { credential: await getPasskeyAssertion(beginPasskeyProofMutation) } }).then(done)
          }
        />
      )}
      {linked && <ActionButton text={t('oidc.continue', { provider: linked })} run={() => goToProvider('Proof')} />}
      {!loginMethods.password && !byPasskey && !linked && <p>{t('login.noMethod')}</p>}
    </>
  ));
}
