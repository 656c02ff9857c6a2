import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import { lengthMessage } from '../../model/values/length-message.ts';

export const postErrors = {
  'not-the-author': 'You can only change or delete your own posts.',
  'post-held': "A migration has rejected the row of this post's author or channel, which may be private. Send a row that it accepts first.",
  'post-id-taken': "Another user's post, or a deleted post, has this external id.",
  'post-empty': serverMessage('error.postEmpty'),
  'post-too-long': lengthMessage('error.postTooLong', { max: limits.postGraphemesMax, bytes: limits.postBytesMax }),
  'post-rejected': serverMessage('error.postRejected'),
  'post-closed': serverMessage('error.postFollowersOnly'),
};
