import { apiError } from '../../gateway/errors.ts';
import { serverMessage } from '../../i18n/server-message.ts';
import type { NetworkServices } from '../../network/model/context.ts';
import { isClosedSite } from '../../network/instance/members-only/setting.ts';

/** Whether clients without credentials are restricted to the allowlist. */
export function requiresCredentials(services: NetworkServices): boolean {
  return isClosedSite(services);
}

export function missingCredentialsError({ backendOnly }: NetworkServices): Error {
  return apiError(
    'UNAUTHENTICATED',
    backendOnly ? 'This server does not allow anonymous access. Send a user token or a server key.' : serverMessage('error.membersOnly'),
  );
}
