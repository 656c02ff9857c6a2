import { token } from '../../../base/api.ts';
import { mutate, send } from '../../model/mutate.ts';
import { isLeaving, forgetViewer } from '../../model/viewer.ts';
import { logoutMutation, logoutEverywhereMutation, loginMutation, deleteAccountMutation } from './session.generated.ts';

export async function logIn(handle: string, password: string): Promise<void> {
  token.value = (await send(loginMutation, { input: { handle, password } })).token;
}

export function logOut(): void {
  // The request has the token already.
  void send(logoutMutation).catch(() => undefined);
  forgetViewer();
}

export function logOutEverywhere(): Promise<void> {
  return leave(() => send(logoutEverywhereMutation));
}

export function deleteAccount(password?: string): Promise<void> {
  return leave(() => mutate(deleteAccountMutation, { password }));
}

/** The end of the session may be told before the answer comes: here it is no news. */
async function leave(end: () => Promise<unknown>): Promise<void> {
  isLeaving.value = true;
  try {
    await end();
    forgetViewer();
  } finally {
    isLeaving.value = false;
  }
}
