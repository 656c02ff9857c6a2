import { test } from 'vitest';
import { parseAccountKey } from '../../../../src/events/ids.ts';
import { annRegistered, given } from '../../../support/given.ts';

const linked = { type: 'ExternalIdLinked', externalId: '42' } as const;
const link = { type: 'LinkExternalId', externalId: '42' } as const;

test('a new account is linked in the commit that registers it', () => {
  const user = { handle: parseAccountKey('ann')!, name: 'Ann', passwordHash: '' };
  given()
    .when({ type: 'RegisterUser', ...user, externalId: '42' })
    .isAcceptedWith({ type: 'UserRegistered', ...user }, linked);
});

test('an existing account can be linked only once', () => {
  given(annRegistered).when(link).isAcceptedWith(linked);
  given(annRegistered, linked)
    .when({ ...link, externalId: '43' })
    .isRejectedWith('already-linked');
});
