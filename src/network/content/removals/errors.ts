import { serverMessage } from '../../../i18n/server-message.ts';

export const removalErrors = {
  'post-not-restorable': serverMessage('error.postNotRestorable'),
  'post-not-removed': serverMessage('error.postNotRemoved'),
  'cannot-restore-own-post': serverMessage('error.cannotRestoreOwnPost'),
  'removed-by-staff': serverMessage('error.removedByStaff'),
};
