export const externalUserErrors = {
  'already-linked': 'This account already has another external id, which cannot be changed.',
  'external-id-taken': 'Another account already has this external id.',
  'external-id-unknown': 'No account has this external id. Create one with ensureUser.',
};
