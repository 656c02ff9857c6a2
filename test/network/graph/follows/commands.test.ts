import { describe, test } from 'vitest';
import type { Command } from '../../../../src/actors/decider.ts';
import type { UserEvent } from '../../../../src/events/event-types.ts';
import { ann, annRegistered, bob, given } from '../../../support/given.ts';

const bobFollowed: UserEvent = { type: 'UserFollowed', followeeId: bob };
const bobUnfollowed: UserEvent = { type: 'UserUnfollowed', followeeId: bob };
const followBob: Command = { type: 'FollowUser', followeeId: bob };
const unfollowBob: Command = { type: 'UnfollowUser', followeeId: bob };

describe('following', () => {
  test('is recorded', () => given(annRegistered).when(followBob).isAcceptedWith(bobFollowed));
  test('twice changes nothing', () => given(annRegistered, bobFollowed).when(followBob).isAcceptedWithNothingToRecord());
  test('again after an end is recorded', () =>
    given(annRegistered, bobFollowed, bobUnfollowed).when(followBob).isAcceptedWith(bobFollowed));
  test('oneself is refused', () => given(annRegistered).when({ type: 'FollowUser', followeeId: ann }).isRejectedWith('cannot-follow-self'));
  test('ends', () => given(annRegistered, bobFollowed).when(unfollowBob).isAcceptedWith(bobUnfollowed));
  test('that never began ends without a trace', () => given(annRegistered).when(unfollowBob).isAcceptedWithNothingToRecord());
  test('oneself cannot end', () =>
    given(annRegistered).when({ type: 'UnfollowUser', followeeId: ann }).isRejectedWith('cannot-follow-self'));
});
