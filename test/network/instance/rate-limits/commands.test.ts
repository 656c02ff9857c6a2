import { describe, test } from 'vitest';
import { ann, annRegistered, bob, given } from '../../../support/given.ts';

test.each([true, false])('SetRateLimitExemption records %s even if it was recorded before', (exempt) => {
  const recorded = { type: 'RateLimitExemptionSet', exempt } as const;
  given(annRegistered, recorded).when({ type: 'SetRateLimitExemption', exempt, byOperator: true }).isAcceptedWith(recorded);
});

describe('a command over its rate limit', () => {
  const mute = { type: 'MuteUser', otherId: bob, overRate: true } as const;

  test('is rejected if it would record something', () => {
    given(annRegistered).when(mute).isRejectedWith('too-fast');
  });

  test('is accepted if it changes nothing', () => {
    given(annRegistered)
      .when({ ...mute, type: 'UnblockUser' })
      .isAcceptedWithNothingToRecord();
  });

  test('keeps its own rejection', () => {
    given(annRegistered)
      .when({ ...mute, otherId: ann })
      .isRejectedWith('cannot-mute-self');
  });

  test('is accepted if its policy is unlimited', () => {
    given(annRegistered)
      .when({ ...mute, type: 'BlockUser' })
      .isAcceptedWith({ type: 'UserBlocked', blockedId: bob });
  });
});
