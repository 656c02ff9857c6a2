import { serverMessage } from '../../../i18n/server-message.ts';

export const emailErrors = {
  'link-invalid': serverMessage('error.linkInvalid'),
};
