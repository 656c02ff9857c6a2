import { limits } from '../../../../config/limits.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';

export const domainErrors = {
  'domain-invalid': serverMessage('error.domainInvalid'),
  'too-many-domain-rules': serverMessage('error.tooManyDomainRules', { max: limits.domainRulesMax }),
};
