import { userErrorMessages } from './model/user-errors.ts';
import type { UserError } from './model/user-errors.ts';

/** The English message that the APIs and the command line show for an error. */
export function messageOf({ code, message }: Pick<UserError, 'code' | 'message'>): string {
  return message ?? userErrorMessages[code];
}
