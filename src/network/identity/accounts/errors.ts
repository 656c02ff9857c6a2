import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';

export const accountErrors = {
  'handle-taken': serverMessage('error.handleTaken'),
  'restricted-by-domain': serverMessage('error.restrictedByDomain'),
  'remote-account': serverMessage('error.remoteAccount'),
  'not-federating': serverMessage('error.notFederating'),
  'account-local-only': serverMessage('error.localOnly'),
  'last-way-in': serverMessage('error.lastLoginMethod'),
  'only-operator': serverMessage('error.onlyOperator'),
  'wrong-recovery-code': serverMessage('error.wrongRecoveryCode'),
  'handle-invalid': serverMessage('error.handleInvalid', { max: limits.handleLengthMax }),
  'password-too-short': serverMessage('error.passwordTooShort', { min: limits.passwordLengthMin }),
  'login-expired': serverMessage('error.loginExpired'),
  'proof-needed': serverMessage('error.reauthenticationRequired'),
  'wrong-credentials': serverMessage('error.wrongCredentials'),
};
