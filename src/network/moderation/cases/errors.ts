import { serverMessage } from '../../../i18n/server-message.ts';

export const caseErrors = {
  'operators-only': serverMessage('error.cannotModerateStaff'),
  'own-decision': serverMessage('error.ownDecision'),
  'suspended-by-operator': serverMessage('error.suspendedByOperator'),
  'last-operator': serverMessage('error.lastOperator'),
};
