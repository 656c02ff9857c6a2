import { apiError } from '../../gateway/errors.ts';
import { serverMessage } from '../../i18n/server-message.ts';
import type { NetworkServices } from '../../network/model/context.ts';

export function missingCredentialsError({ backendOnly, membersOnly }: NetworkServices): Error {
  if (backendOnly) return apiError('UNAUTHENTICATED', 'This server does not allow anonymous access. Send a user token or a server key.');
  return apiError('UNAUTHENTICATED', membersOnly.isOn ? serverMessage('error.membersOnly') : serverMessage('error.siteNotSetUp'));
}
