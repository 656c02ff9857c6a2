export const decisionErrors = {
  'already-decided': 'Somebody else has decided meanwhile. Read that first.',
  'cannot-appeal': 'Each decision against you can be appealed once.',
  'account-deleted': 'This account is deleted.',
  'not-your-own': 'This is about you, so somebody else has to do it.',
};
