import { say } from '../../../ui/toast.tsx';
import { loadWays } from './sign-in-methods.ts';
import { withProof } from './reauthentication.tsx';

export const refreshSignInMethods = () => loadWays().catch(() => undefined);

/** `done`: what to say afterwards. */
export const changeSignIn = (run: () => Promise<unknown>, done: string) =>
  withProof(async () => {
    await run();
    await refreshSignInMethods();
    say(done);
  });
