import { serverMessage } from '../../../i18n/server-message.ts';

export const threadLockErrors = {
  'thread-locked': serverMessage('error.threadLocked'),
  'cannot-lock-thread': serverMessage('error.cannotLockThread'),
  'locked-by-staff': serverMessage('error.lockedByStaff'),
  'own-thread-locked': serverMessage('error.ownThreadLocked'),
};
