import { apiError } from '../../gateway/errors.ts';
import { serverMessage } from '../../i18n/server-message.ts';
import type { NetworkServices } from '../../network/model/context.ts';

/** Whether clients without credentials are restricted to the allowlist. */
export function requiresCredentials({ backendOnly = false, membersOnly }: NetworkServices): boolean {
  return backendOnly || membersOnly.isOn;
}

export function missingCredentialsError({ backendOnly }: NetworkServices): Error {
  return apiError(
    'UNAUTHENTICATED',
    backendOnly ? 'This server does not allow anonymous access. Send a user token or a server key.' : serverMessage('error.membersOnly'),
  );
}
