import { showToast } from '../../../ui/toast.tsx';
import { loadSignInMethods } from './sign-in-methods.ts';
import { withReauthentication } from './reauthentication.tsx';

export const refreshSignInMethods = () => loadSignInMethods().catch(() => undefined);

/** `done`: what to say afterwards. */
export const changeSignIn = (run: () => Promise<unknown>, done: string) =>
  withReauthentication(async () => {
    await run();
    await refreshSignInMethods();
    showToast(done);
  });
