import { expect, test } from 'vitest';
import { areaOf, operations } from '../../../scripts/reference/schema.ts';
import { deniedOperations } from './denied-operations.ts';

/** The remaining account mutations. `addPasskey` and `linkProvider` only finish what the same session began with a denied operation. */
const grantsNoAccess = [
  'addPasskey',
  'beginPasskeyProof',
  'beginProviderProof',
  'cancelEmailChange',
  'changeHandle',
  'changePrivacy',
  'endSession',
  'forgetHandle',
  'linkProvider',
  'logout',
  'logoutEverywhere',
  'proveByPasskey',
  'proveByProvider',
  'setEmailLanguage',
  'updateProfile',
];

test('every account mutation is either denied to user tokens, or known to grant no lasting access', () => {
  const names = operations
    .filter(({ root, field, access }) => root.name === 'Mutation' && areaOf(field).folder === 'identity' && access.startsWith('logged-in'))
    .map(({ field }) => field.name);
  // `moveAccount` belongs to federation, whose other mutations do not concern the account itself.
  expect([...names, 'moveAccount'].toSorted()).toEqual([...deniedOperations['user token']!, ...grantsNoAccess].toSorted());
});
