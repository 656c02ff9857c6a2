import { showToast } from '../../../ui/toast.tsx';
import { loadSignInMethods } from './sign-in-methods.ts';
import { withReauthentication } from './reauthentication.tsx';

export const refreshSignInMethods = () => loadSignInMethods().catch(() => undefined);

/** Changes a sign-in method, reauthenticating if necessary, and then shows `done` as a toast. */
export const changeSignIn = (run: () => Promise<unknown>, done: string) =>
  withReauthentication(async () => {
    await run();
    await refreshSignInMethods();
    showToast(done);
  });
