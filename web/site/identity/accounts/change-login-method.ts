import { showToast } from '../../../ui/toast.tsx';
import { loadLoginMethods } from './login-methods.ts';
import { withReauthentication } from './reauthentication.tsx';

export const refreshLoginMethods = () => loadLoginMethods().catch(() => undefined);

/** Changes a sign-in method, reauthenticating if necessary, and then shows `done` as a toast. */
export const changeLoginMethod = (run: () => Promise<unknown>, done: string) =>
  withReauthentication(async () => {
    await run();
    await refreshLoginMethods();
    showToast(done);
  });
