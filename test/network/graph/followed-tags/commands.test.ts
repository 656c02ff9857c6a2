import { describe, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { annRegistered, given } from '../../../support/given.ts';

const followed = { type: 'TagFollowed', tag: 'birds' } as const;
const unfollowed = { type: 'TagUnfollowed', tag: 'birds' } as const;

describe('FollowTag', () => {
  const follow = { type: 'FollowTag', tag: 'birds' } as const;

  test('records a hashtag once, however it is written', () => {
    given(annRegistered).when(follow).isAcceptedWith(followed);
    given(annRegistered, followed).when(follow).isAcceptedWithNothingToRecord();
    given(annRegistered, followed)
      .when({ ...follow, tag: 'ｂｉｒｄｓ' })
      .isAcceptedWithNothingToRecord();
  });

  test('limits the number of hashtags', () => {
    const others = Array.from({ length: limits.followedTagsMax - 1 }, (_, n) => ({ ...followed, tag: `tag${n}` }));
    given(annRegistered, ...others)
      .when(follow)
      .isAcceptedWith(followed);
    const atLimit = given(annRegistered, ...others, followed);
    atLimit.when({ ...follow, tag: 'bees' }).isRejectedWith('too-many-followed-tags');
    atLimit.when(follow).isAcceptedWithNothingToRecord();
  });
});

describe('UnfollowTag', () => {
  const unfollow = { type: 'UnfollowTag', tag: 'birds' } as const;

  test('ends a follow', () => {
    given(annRegistered, followed).when(unfollow).isAcceptedWith(unfollowed);
  });

  test('records nothing without a follow', () => {
    given(annRegistered).when(unfollow).isAcceptedWithNothingToRecord();
    given(annRegistered, followed, unfollowed).when(unfollow).isAcceptedWithNothingToRecord();
  });
});
