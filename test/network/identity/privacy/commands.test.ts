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
