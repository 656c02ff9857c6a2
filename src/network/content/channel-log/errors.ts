import { serverMessage } from '../../../i18n/server-message.ts';

export const channelLogErrors = {
  'channel-revert-in-progress': serverMessage('error.channelRevertInProgress'),
};
