import { describe, test } from 'vitest';
import { ann, annRegistered, bob, given } from '../../../support/given.ts';

describe('ChangeLock', () => {
  const lock = { type: 'ChangeLock', locked: true } as const;
  const unlock = { ...lock, locked: false };
  const locked = { type: 'AccountLocked' } as const;
  const unlocked = { type: 'AccountUnlocked' } as const;

  test('locks and unlocks the account', () => {
    given(annRegistered).when(lock).isAcceptedWith(locked);
    given(annRegistered, locked).when(unlock).isAcceptedWith(unlocked);
  });

  test('records nothing if the setting stays the same', () => {
    given(annRegistered).when(unlock).isAcceptedWithNothingToRecord();
    given(annRegistered, locked).when(lock).isAcceptedWithNothingToRecord();
    given(annRegistered, locked, unlocked).when(unlock).isAcceptedWithNothingToRecord();
  });
});

describe.each([
  ['AcceptFollower', 'FollowerAccepted'],
  ['RemoveFollower', 'FollowerRemoved'],
] as const)('%s', (type, eventType) => {
  const event = { type: eventType, followerId: bob };

  test('is always recorded, because the actor does not know its followers', () => {
    given(annRegistered).when({ type, followerId: bob }).isAcceptedWith(event);
    given(annRegistered, event).when({ type, followerId: bob }).isAcceptedWith(event);
  });

  test("is rejected for the user's own account", () => {
    given(annRegistered).when({ type, followerId: ann }).isRejectedWith('cannot-follow-self');
  });
});
