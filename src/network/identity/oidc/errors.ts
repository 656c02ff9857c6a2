export const oidcErrors = {
  'no-provider': 'The operator has configured no identity provider.',
  'provider-refused': 'The provider has not confirmed that it is you. Try again.',
  'identity-taken': 'This identity belongs to another account here. Unlink it there first.',
};
