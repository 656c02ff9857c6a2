import { token } from '../../../base/api.ts';
import { mutations } from '../../model/documents.ts';
import { mutate, send } from '../../model/mutate.ts';
import { isLeaving, forgetViewer } from '../../model/viewer.ts';

export async function logIn(handle: string, password: string): Promise<void> {
  token.value = (await send<{ token: string }>(mutations.login, { input: { handle, password } })).token;
}

export function logOut(): void {
  // The request has the token already.
  void send(mutations.logout).catch(() => undefined);
  forgetViewer();
}

export function logOutEverywhere(): Promise<void> {
  return leave(() => send(mutations.logoutEverywhere));
}

export function deleteAccount(password?: string): Promise<void> {
  return leave(() => mutate(mutations.deleteAccount, { password }));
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
