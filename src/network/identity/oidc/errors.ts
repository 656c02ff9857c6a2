import { serverMessage } from '../../../i18n/server-message.ts';

export const oidcErrors = {
  'no-provider': serverMessage('error.noProvider'),
  'provider-refused': serverMessage('error.providerRefused'),
  'identity-taken': serverMessage('error.identityTaken'),
};
