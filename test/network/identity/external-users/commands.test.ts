import { test } from 'vitest';
import { parseHandle } from '../../../../src/events/ids.ts';
import { annRegistered, given } from '../../../support/given.ts';

const linked = { type: 'ExternalIdLinked', externalId: '42' } as const;
const link = { type: 'LinkExternalId', externalId: '42' } as const;

test('a new account is linked in the commit that registers it', () => {
  given()
    .when({ ...annRegistered, type: 'RegisterUser', handle: parseHandle(annRegistered.handle)!, externalId: '42' })
    .isAcceptedWith(annRegistered, linked);
});

test('an existing account can be linked only once', () => {
  given(annRegistered).when(link).isAcceptedWith(linked);
  given(annRegistered, linked)
    .when({ ...link, externalId: '43' })
    .isRejectedWith('already-linked');
});
