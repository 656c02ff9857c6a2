export const caseErrors = {
  'operators-only': 'Only operators decide about moderators and operators.',
  'own-decision': 'You made this decision, so another staff member has to decide the appeal.',
  'suspended-by-operator': 'An operator suspended this account, so only an operator can change that.',
  'last-operator': 'The last operator cannot be suspended.',
};
