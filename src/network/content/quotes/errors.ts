import { serverMessage } from '../../../i18n/server-message.ts';

export const quoteErrors = {
  'not-quoted': serverMessage('error.notQuoted'),
  'quote-not-allowed': serverMessage('error.quoteNotAllowed'),
};
