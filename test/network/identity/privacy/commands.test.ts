import { describe, test } from 'vitest';
import { annRegistered, given } from '../../../support/given.ts';

describe('ChangePrivacy', () => {
  const chosen = { type: 'PrivacyChosen', choice: 'notSuggested', on: true } as const;

  test('records one event for each given setting', () => {
    given(annRegistered)
      .when({ type: 'ChangePrivacy', strangersApart: true, hidesReadMarks: false })
      .isAcceptedWith(
        { type: 'PrivacyChosen', choice: 'strangersApart', on: true },
        { type: 'PrivacyChosen', choice: 'hidesReadMarks', on: false },
      );
  });

  test('records an unchanged setting, because the actor does not track the settings', () => {
    given(annRegistered, chosen).when({ type: 'ChangePrivacy', notSuggested: true }).isAcceptedWith(chosen);
  });

  test('records nothing if no setting is given', () => {
    given(annRegistered).when({ type: 'ChangePrivacy' }).isAcceptedWithNothingToRecord();
  });
});

describe('ChooseDefaultVisibility', () => {
  const choose = { type: 'ChooseDefaultVisibility', visibility: 'unlisted', whileLocked: true } as const;
  const chosen = { ...choose, type: 'DefaultVisibilityChosen' } as const;

  test('is always recorded', () => {
    given(annRegistered).when(choose).isAcceptedWith(chosen);
    given(annRegistered, chosen).when(choose).isAcceptedWith(chosen);
  });

  test('requires an operator if the account is suspended', () => {
    const suspended = given(annRegistered, { type: 'AccountSuspended' });
    suspended.when(choose).isRejectedWith('account-suspended');
    suspended.when({ ...choose, byOperator: true }).isAcceptedWith(chosen);
  });
});
