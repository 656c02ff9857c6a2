/** Operations that would turn delegated access into lasting access, or take the account away from its user. */
const needsLogin = [
  'allowApp',
  'beginPasskey',
  'beginProviderLink',
  'changeEmail',
  'changePassword',
  'makeLoginLink',
  'makeRecoveryCode',
  'proveByPassword',
  'removeEmail',
  'removePasskey',
  'removePassword',
  'unlinkProvider',
];

export const deniedOperations: Readonly<Record<string, readonly string[]>> = {
  'user token': [...needsLogin, 'deleteAccount', 'moveAccount'],
  'acting server': [...needsLogin, 'moveAccount'],
};
