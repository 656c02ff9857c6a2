import { describe, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { annRegistered, given } from '../../../support/given.ts';
import { identityLinked, passkeyAdded, passkeyRemoved, passwordRemoved } from '../login-events.ts';

describe('AddPasskey', () => {
  const add = { ...passkeyAdded, type: 'AddPasskey' } as const;

  test('adds a passkey once', () => {
    given(annRegistered).when(add).isAcceptedWith(passkeyAdded);
    given(annRegistered, passkeyAdded).when(add).isAcceptedWithNothingToRecord();
  });

  test('limits the number of passkeys', () => {
    const others = Array.from({ length: limits.passkeysMax - 1 }, (_, n) => ({ ...passkeyAdded, keyId: `key${n}` }));
    given(annRegistered, ...others)
      .when(add)
      .isAcceptedWith(passkeyAdded);
    const atLimit = given(annRegistered, ...others, passkeyAdded);
    atLimit.when({ ...add, keyId: 'laptop' }).isRejectedWith('too-many-passkeys');
    atLimit.when(add).isAcceptedWithNothingToRecord();
  });
});

describe('RemovePasskey', () => {
  const remove = { ...passkeyRemoved, type: 'RemovePasskey' } as const;

  test('removes a passkey if a password, an identity or another passkey remains', () => {
    given(annRegistered, passkeyAdded).when(remove).isAcceptedWith(passkeyRemoved);
    given(annRegistered, passkeyAdded, passwordRemoved, identityLinked).when(remove).isAcceptedWith(passkeyRemoved);
    given(annRegistered, passkeyAdded, passwordRemoved, { ...passkeyAdded, keyId: 'laptop' })
      .when(remove)
      .isAcceptedWith(passkeyRemoved);
  });

  test('records nothing for an unknown or removed passkey', () => {
    given(annRegistered).when(remove).isAcceptedWithNothingToRecord();
    given(annRegistered, passkeyAdded, passkeyRemoved).when(remove).isAcceptedWithNothingToRecord();
  });

  test('is rejected for the last login method', () => {
    given(annRegistered, passkeyAdded, passwordRemoved).when(remove).isRejectedWith('last-way-in');
  });
});
