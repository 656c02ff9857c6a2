import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';

export const announcementErrors = {
  'announcement-not-found': serverMessage('error.announcementNotFound'),
  'announcement-empty': serverMessage('error.announcementEmpty'),
  'announcement-changed': serverMessage('error.announcementChanged'),
  'announcement-end-passed': serverMessage('error.announcementEndPassed'),
  'too-many-announcements': serverMessage('error.tooManyAnnouncements', { max: limits.announcementsMax }),
};
