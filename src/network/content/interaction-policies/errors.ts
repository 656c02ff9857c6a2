import { serverMessage } from '../../../i18n/server-message.ts';

export const interactionErrors = {
  'repost-not-allowed': serverMessage('error.repostNotAllowed'),
  'like-not-allowed': serverMessage('error.likeNotAllowed'),
};
