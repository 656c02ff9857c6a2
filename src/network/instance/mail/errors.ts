import { serverMessage } from '../../../i18n/server-message.ts';

export const mailErrors = {
  'no-mail': serverMessage('error.emailDisabled'),
};
