import { stored } from '../../../base/storage.ts';

export interface PushKinds {
  readonly mentions: boolean;
  readonly answers: boolean;
  readonly messages: boolean;
}

/** What this device is told of, and for which session. */
export const pushChoice = stored<{ readonly token: string | null; readonly kinds: PushKinds } | null>('push', null);
