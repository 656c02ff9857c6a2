import { limits } from '../../../../config/limits.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';

export const listImportErrors = {
  'too-many-imported-accounts': serverMessage('error.tooManyImportedAccounts', { max: limits.listImportAccountsMax }),
};
