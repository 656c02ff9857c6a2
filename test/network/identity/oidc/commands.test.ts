import { describe, test } from 'vitest';
import { parseAccountKey } from '../../../../src/events/ids.ts';
import { noPassword } from '../../../../src/network/identity/accounts/login-methods.ts';
import { annRegistered, given } from '../../../support/given.ts';
import { identityLinked, identityUnlinked, passkeyAdded, passwordRemoved } from '../login-events.ts';

describe('LinkIdentity', () => {
  const link = { ...identityLinked, type: 'LinkIdentity' } as const;

  test('is always recorded, because the actor does not know which identity is linked', () => {
    given(annRegistered).when(link).isAcceptedWith(identityLinked);
    given(annRegistered, identityLinked).when(link).isAcceptedWith(identityLinked);
  });
});

describe('UnlinkIdentity', () => {
  const unlink = { type: 'UnlinkIdentity' } as const;

  test('unlinks the identity if a password or a passkey remains', () => {
    given(annRegistered, identityLinked).when(unlink).isAcceptedWith(identityUnlinked);
    given(annRegistered, identityLinked, passkeyAdded, passwordRemoved).when(unlink).isAcceptedWith(identityUnlinked);
  });

  test('records nothing without a linked identity', () => {
    given(annRegistered).when(unlink).isAcceptedWithNothingToRecord();
    given(annRegistered, identityLinked, identityUnlinked).when(unlink).isAcceptedWithNothingToRecord();
  });

  test('is rejected for the last login method', () => {
    given(annRegistered, identityLinked, passwordRemoved).when(unlink).isRejectedWith('last-way-in');
    given({ type: 'UserRegistered', handle: parseAccountKey('ann')!, name: 'Ann', passwordHash: noPassword }, identityLinked)
      .when(unlink)
      .isRejectedWith('last-way-in');
  });
});
