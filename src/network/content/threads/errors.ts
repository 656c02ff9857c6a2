import { serverMessage } from '../../../i18n/server-message.ts';

export const threadErrors = {
  'not-your-thread': serverMessage('error.notYourThread'),
  'answers-closed': serverMessage('error.repliesRestricted'),
  'cannot-hide-answer': serverMessage('error.cannotHideReply'),
};
