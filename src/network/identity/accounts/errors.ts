import { limits } from '../../../config/limits.ts';

export const accountErrors = {
  'handle-taken': 'This handle is taken.',
  'last-way-in': 'This is your last way in. Add another one first.',
  'wrong-recovery-code': 'Handle or code are wrong, or the code was used.',
  'handle-invalid': `A handle has 1 to ${limits.handleLengthMax} of the letters a to z, digits and underscores.`,
  'password-too-short': `A password has at least ${limits.passwordLengthMin} characters.`,
  'login-expired': 'This log-in is too old, or was used already. Begin again.',
  'proof-needed': 'Confirm that it is you first, or log in again.',
  'wrong-credentials': 'Handle or password are wrong.',
};
