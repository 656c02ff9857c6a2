import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';

export const domainBlockErrors = {
  'too-many-blocked-domains': serverMessage('error.tooManyBlockedDomains', { max: limits.blockedDomainsMax }),
};
