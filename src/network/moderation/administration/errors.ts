import { serverMessage } from '../../../i18n/server-message.ts';

export const administrationErrors = {
  'no-link-for-staff': serverMessage('error.noLinkForStaff'),
  'no-link-for-external-user': serverMessage('error.noLinkForExternalUser'),
};
