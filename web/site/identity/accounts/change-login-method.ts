import { showToast } from '../../../ui/toast.tsx';
import { loadLoginMethods } from './login-methods.ts';
import { withReauthentication } from './reauthentication.tsx';

export const refreshLoginMethods = () => loadLoginMethods().catch(() => undefined);

/** Changes a login method, reauthenticating if necessary, and then shows `successMessage` as a toast. */
export const changeLoginMethod = (run: () => Promise<unknown>, successMessage: string) =>
  withReauthentication(async () => {
    await run();
    await refreshLoginMethods();
    showToast(successMessage);
  });
