import { serverMessage } from '../../../i18n/server-message.ts';

export const mediaErrors = {
  'media-not-found': serverMessage('error.uploadNotFound'),
};
