import { commonErrors } from './model/user-errors.ts';
import type { UserError, UserErrorCode } from './model/user-errors.ts';
import { features } from './registry.ts';

export const userErrorMessages: Readonly<Record<UserErrorCode, string>> = Object.assign(
  {},
  commonErrors,
  ...features.map(({ errors }) => errors),
);

/** The English message that the APIs and the command line show for an error. */
export function messageOf({ code, message }: Pick<UserError, 'code' | 'message'>): string {
  return message ?? userErrorMessages[code];
}
