import { serverMessage, type ServerMessage } from '../../i18n/server-message.ts';
import type { Declared } from './feature.ts';

/** Errors that any feature can return. Features declare their own in `errors.ts`. */
export const commonErrors = {
  'account-suspended': serverMessage('error.accountSuspended'),
  'user-not-found': serverMessage('error.userNotFound'),
  'post-not-found': serverMessage('error.postNotFound'),
  'command-id-reused':
    'This commandId was already used with different input. A retry must repeat the input exactly, and a new request needs a new id.',
};

type CodesOf<Messages> = Messages extends unknown ? keyof Messages : never;

export type UserErrorCode = CodesOf<typeof commonErrors | Declared<'errors'>>;

export interface UserError {
  readonly code: UserErrorCode;
  /** Replaces the code's usual message. */
  readonly message?: ServerMessage;
  readonly field: readonly string[] | null;
}
