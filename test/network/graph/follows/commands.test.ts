import { describe, test } from 'vitest';
import { ann, annRegistered, bob, given } from '../../../support/given.ts';

const followed = { type: 'UserFollowed', followeeId: bob } as const;
const unfollowed = { type: 'UserUnfollowed', followeeId: bob } as const;

describe('FollowUser', () => {
  const follow = { type: 'FollowUser', followeeId: bob } as const;

  test('records a follow once', () => {
    given(annRegistered).when(follow).isAcceptedWith(followed);
    given(annRegistered, followed).when(follow).isAcceptedWithNothingToRecord();
  });

  test('records a new follow after an unfollow', () => {
    given(annRegistered, followed, unfollowed).when(follow).isAcceptedWith(followed);
  });

  test('renews a follow that the other user has ended', () => {
    given(annRegistered, followed)
      .when({ ...follow, again: true })
      .isAcceptedWith(unfollowed, followed);
  });

  test('records no unfollow if there is no follow to renew', () => {
    given(annRegistered)
      .when({ ...follow, again: true })
      .isAcceptedWith(followed);
  });

  test("is rejected for the user's own account", () => {
    given(annRegistered)
      .when({ ...follow, followeeId: ann })
      .isRejectedWith('cannot-follow-self');
  });
});

describe('UnfollowUser', () => {
  const unfollow = { type: 'UnfollowUser', followeeId: bob } as const;

  test('ends a follow', () => {
    given(annRegistered, followed).when(unfollow).isAcceptedWith(unfollowed);
  });

  test('records nothing without a follow', () => {
    given(annRegistered).when(unfollow).isAcceptedWithNothingToRecord();
    given(annRegistered, followed, unfollowed).when(unfollow).isAcceptedWithNothingToRecord();
  });

  test("is rejected for the user's own account", () => {
    given(annRegistered)
      .when({ ...unfollow, followeeId: ann })
      .isRejectedWith('cannot-follow-self');
  });
});
