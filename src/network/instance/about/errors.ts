import { serverMessage } from '../../../i18n/server-message.ts';

export const aboutErrors = {
  'site-changed': serverMessage('error.siteChanged'),
};
