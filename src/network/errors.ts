import { commonErrors, type UserError, type UserErrorCode } from './model/user-errors.ts';
import { features } from './registry.ts';
import { toServerMessage, type ServerMessage } from '../i18n/server-message.ts';

const declared: Readonly<Record<UserErrorCode, string | ServerMessage>> = Object.assign(
  {},
  commonErrors,
  ...features.map(({ errors }) => errors),
);

/** The default English message of each error code. */
export const userErrorMessages: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries(declared).map(([code, message]) => [code, toServerMessage(message).message]),
);

export function describeUserError({ code, message }: Pick<UserError, 'code' | 'message'>): ServerMessage {
  return message ?? toServerMessage(declared[code]);
}

/** The English message that the APIs and the command line show for an error. */
export function messageOf(error: Pick<UserError, 'code' | 'message'>): string {
  return describeUserError(error).message;
}
