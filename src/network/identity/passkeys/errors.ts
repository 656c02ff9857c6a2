import { serverMessage } from '../../../i18n/server-message.ts';

export const passkeyErrors = {
  'too-many-passkeys': serverMessage('error.tooManyPasskeys'),
};
