import { serverMessage } from '../../../i18n/server-message.ts';

export const rateLimitErrors = {
  'too-fast': serverMessage('error.tooFast'),
};
