import { serverMessage } from '../../../i18n/server-message.ts';

export const followOptionErrors = {
  'follow-required': serverMessage('error.followRequired'),
};
