import { serverMessage } from '../../../i18n/server-message.ts';

export const channelCaseErrors = {
  'manages-channel': serverMessage('error.managesChannel'),
};
