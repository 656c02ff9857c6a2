import { test } from 'vitest';
import { annRegistered, given } from '../../../support/given.ts';

test.each([true, false])('records the choice %s', (enabled) =>
  given(annRegistered).when({ type: 'ChooseEmailDigests', enabled }).isAcceptedWith({ type: 'EmailDigestsChosen', enabled }),
);

test('lets the unsubscribe link work for a suspended user', () =>
  given(annRegistered, { type: 'AccountSuspended' })
    .when({ type: 'ChooseEmailDigests', enabled: false, byOperator: true })
    .isAcceptedWith({ type: 'EmailDigestsChosen', enabled: false }));
