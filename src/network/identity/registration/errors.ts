import { serverMessage } from '../../../i18n/server-message.ts';

export const registrationErrors = {
  'registration-closed': serverMessage('error.registrationClosed'),
  'site-not-set-up': serverMessage('error.siteNotSetUp'),
  'invitation-needed': serverMessage('error.invitationNeeded'),
  'invitation-invalid': serverMessage('error.invitationInvalid'),
  'reason-needed': serverMessage('error.reasonNeeded'),
  'application-pending': serverMessage('error.applicationPending'),
  'application-refused': serverMessage('error.applicationRefused'),
  'application-not-found': serverMessage('error.applicationNotFound'),
};
