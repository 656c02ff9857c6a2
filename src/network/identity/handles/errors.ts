import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';

export const handleErrors = {
  'handle-reserved': serverMessage('error.handleReserved'),
  'handle-changes-off': serverMessage('error.handleChangesOff'),
  'handle-managed': serverMessage('error.handleManaged'),
  'too-many-handle-changes': serverMessage('error.tooManyHandleChanges', {
    max: limits.handleChangesMax,
    days: limits.handleChangesWindowMs / 86_400_000,
  }),
  'not-a-former-handle': serverMessage('error.notAFormerHandle'),
};
