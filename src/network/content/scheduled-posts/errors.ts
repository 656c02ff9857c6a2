import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';

export const scheduledPostErrors = {
  'schedule-in-past': serverMessage('error.scheduleInPast'),
  'schedule-interrupted': serverMessage('error.scheduleInterrupted'),
  'schedule-too-distant': serverMessage('error.scheduleTooDistant', { max: limits.scheduleYearsMax }),
  'scheduled-post-not-found': serverMessage('error.scheduledPostNotFound'),
  'too-many-scheduled-posts': serverMessage('error.tooManyScheduledPosts', { max: limits.scheduledPostsMax }),
};
