import { token } from '../../../base/api.ts';
import { mutate, send } from '../../model/mutate.ts';
import { isLeaving, forgetViewer } from '../../model/viewer.ts';
import { logoutMutation, logoutEverywhereMutation, loginMutation, deleteAccountMutation } from './session.generated.ts';

export async function logIn(handle: string, password: string): Promise<void> {
  token.value = (await send(loginMutation, { input: { handle, password } })).token;
}

export function logOut(): void {
  // The request reads the token before it is cleared below.
  void send(logoutMutation).catch(() => undefined);
  forgetViewer();
}

export function logOutEverywhere(): Promise<void> {
  return leave(() => send(logoutEverywhereMutation));
}

export function deleteAccount(password?: string): Promise<void> {
  return leave(() => mutate(deleteAccountMutation, { password }));
}

/** The WebSocket may report the end of the session before the response arrives. `isLeaving` suppresses the dialog for that. */
async function leave(end: () => Promise<unknown>): Promise<void> {
  isLeaving.value = true;
  try {
    await end();
    forgetViewer();
  } finally {
    isLeaving.value = false;
  }
}
