import { test } from 'vitest';
import { annRegistered, given } from '../../../support/given.ts';

const setting = { name: 'privacy when locked', value: 'private' } as const;
const chosen = { type: 'DefaultVisibilityChosen', visibility: 'followers', whileLocked: true } as const;
const migrate = { type: 'MigratePostingDefault', byOperator: true } as const;

test('ChoosePostingDefault is always recorded', () => {
  given(annRegistered, chosen)
    .when({ type: 'ChoosePostingDefault', ...setting })
    .isAcceptedWith(chosen);
});

test('MigratePostingDefault records a default that has no event, even for a suspended account', () => {
  given(annRegistered, { ...chosen, whileLocked: false }, { type: 'AccountSuspended' })
    .when({ ...migrate, ...setting })
    .isAcceptedWith(chosen);
});

test('MigratePostingDefault does not bring back an erased value', () => {
  given(annRegistered, { type: 'DefaultLanguageChosen', language: '' })
    .when({ ...migrate, name: 'language', value: 'de' })
    .isAcceptedWithNothingToRecord();
});
