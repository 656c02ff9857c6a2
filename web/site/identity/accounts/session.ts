import { token } from '../../../base/api.ts';
import { mutate, mutateOnce } from '../../model/mutate.ts';
import { isLoggingOut, forgetViewer } from '../../model/viewer.ts';
import { logoutMutation, logoutEverywhereMutation, loginMutation, deleteAccountMutation } from './session.generated.ts';

export async function logIn(handle: string, password: string): Promise<void> {
  token.value = (await mutateOnce(loginMutation, { input: { handle, password } })).token;
}

export function logOut(): void {
  // The request reads the token before it is cleared below.
  void mutateOnce(logoutMutation).catch(() => undefined);
  forgetViewer();
}

export function logOutEverywhere(): Promise<void> {
  return endSession(() => mutateOnce(logoutEverywhereMutation));
}

export function deleteAccount(password?: string): Promise<void> {
  return endSession(() => mutate(deleteAccountMutation, { password }));
}

/** The WebSocket may report the end of the session before the response arrives, so `isLoggingOut` suppresses the "session ended" dialog. */
async function endSession(end: () => Promise<unknown>): Promise<void> {
  isLoggingOut.value = true;
  try {
    await end();
    forgetViewer();
  } finally {
    isLoggingOut.value = false;
  }
}
