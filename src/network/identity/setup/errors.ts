import { serverMessage } from '../../../i18n/server-message.ts';

export const setupErrors = {
  'setup-link-invalid': serverMessage('error.setupLinkInvalid'),
  'setup-link-used': serverMessage('error.setupLinkUsed'),
  'setup-link-in-use': serverMessage('error.setupLinkInUse'),
};
