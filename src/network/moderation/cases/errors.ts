export const caseErrors = {
  'already-decided': 'Somebody else has decided meanwhile. Read that first.',
  'cannot-appeal': 'Each decision against you can be appealed once.',
  'account-deleted': 'This account is deleted.',
  'not-your-own': 'This is about you, so somebody else has to do it.',
  'operators-only': 'Only operators decide about moderators and operators.',
  'own-decision': 'You made this decision, so another staff member has to decide the appeal.',
  'suspended-by-operator': 'An operator suspended this account, so only an operator can change that.',
  'last-operator': 'The last operator cannot be suspended.',
  'no-link-for-staff': 'Moderators and operators get such a link by e-mail or from the command line.',
};
