import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Form } from '../../../ui/form.tsx';
import { PasswordField } from '../../../ui/password-field.tsx';
import { loadSignInMethods, provider } from './sign-in-methods.ts';
import { Action, showDialog } from './sign-in-controls.tsx';
import { canUsePasskeys, sign } from '../passkeys/webauthn.ts';
import { goToProvider } from '../oidc/redirect.tsx';
import { proveByPasskeyMutation, beginPasskeyProofMutation } from '../passkeys/operations.generated.ts';
import { proveByPasswordMutation } from './operations.generated.ts';
import { send } from '../../model/mutate.ts';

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
  const signInMethods = await loadSignInMethods();
  const byPasskey = canUsePasskeys && signInMethods.passkeys.length > 0;
  const linked = signInMethods.provider && provider.peek();
  return showDialog(t('login.reauthenticate'), (done) => (
    <>
      {signInMethods.password && (
        <Form
          submit={t('common.confirm')}
          onSubmit={({ password = '' }) => send(proveByPasswordMutation, { input: { password } }).then(done)}
        >
          <PasswordField />
        </Form>
      )}
      {byPasskey && (
        <Action
          text={t('passkeys.use')}
          run={async () => send(proveByPasskeyMutation, { input: { credential: await sign(beginPasskeyProofMutation) } }).then(done)}
        />
      )}
      {linked && <Action text={t('oidc.continue', { provider: linked })} run={() => goToProvider('Proof')} />}
      {!signInMethods.password && !byPasskey && !linked && <p>{t('login.noMethod')}</p>}
    </>
  ));
}
