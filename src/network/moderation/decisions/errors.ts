import { serverMessage } from '../../../i18n/server-message.ts';

export const decisionErrors = {
  'already-decided': serverMessage('error.alreadyDecided'),
  'cannot-appeal': serverMessage('error.cannotAppeal'),
  'account-deleted': serverMessage('error.accountDeleted'),
  'not-your-own': serverMessage('error.cannotModerateSelf'),
};
