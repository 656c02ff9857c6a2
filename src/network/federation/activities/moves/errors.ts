import { limits } from '../../../../config/limits.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';

export const moveErrors = {
  'too-many-aliases': serverMessage('error.tooManyAliases', { max: limits.aliasesMax }),
  'remote-account-not-found': serverMessage('error.remoteAccountNotFound'),
  'alias-required': serverMessage('error.aliasRequired'),
};
