import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import { lengthMessage } from '../../model/values/length-message.ts';

export const directMessageErrors = {
  'message-empty': serverMessage('error.messageEmpty'),
  'message-too-long': lengthMessage('error.messageTooLong', { max: limits.messageGraphemesMax, bytes: limits.postBytesMax }),
  'message-not-found': serverMessage('error.messageNotFound'),
  'conversation-closed': serverMessage('error.conversationClosed'),
  'conversation-not-found': serverMessage('error.conversationNotFound'),
};
