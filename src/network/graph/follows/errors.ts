import { serverMessage } from '../../../i18n/server-message.ts';

export const followErrors = {
  'cannot-follow-self': 'You cannot follow yourself.',
  'account-moved': serverMessage('error.accountMoved'),
};
