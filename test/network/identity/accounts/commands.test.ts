import { describe, expect, test } from 'vitest';
import type { Command } from '../../../../src/actors/decider.ts';
import type { UserEvent } from '../../../../src/events/event-types.ts';
import { decider } from '../../../../src/network/commands.ts';
import { ann, annRegistered, bob, given, post1, registerAnn } from '../../../support/given.ts';

const posted: UserEvent = { type: 'PostCreated', postId: post1, text: 'hello' };
const deleted: UserEvent = { type: 'PostDeleted', postId: post1 };
const followBob: Command = { type: 'FollowUser', followeeId: bob };
const unfollowBob: Command = { type: 'UnfollowUser', followeeId: bob };
const post = (text: string): Command => ({ type: 'CreatePost', postId: post1, text });
const deletePost = (authorId = ann): Command => ({ type: 'DeletePost', postId: post1, authorId });

describe('registering', () => {
  test('takes a handle that nobody has', () =>
    given()
      .when(registerAnn)
      .isAcceptedWith({ ...annRegistered, passwordHash: '$argon2id$2' } as UserEvent));
  test('is refused for a handle that is taken', () => given(annRegistered).when(registerAnn).isRejectedWith('handle-taken'));
  test.each([followBob, unfollowBob, post('hello'), deletePost()])('comes before all else: $type', (command) =>
    given().when(command).isRejectedWith('user-not-found'),
  );
});

describe('a profile', () => {
  test('changes in the parts that are named', () =>
    given(annRegistered).when({ type: 'UpdateProfile', bio: 'writes' }).isAcceptedWith({ type: 'ProfileChanged', bio: 'writes' }));
  test('gets a new password', () =>
    given(annRegistered)
      .when({ type: 'ChangePassword', passwordHash: '$new' })
      .isAcceptedWith({ type: 'PasswordChanged', passwordHash: '$new' }));
  test('stays as it is when none is', () => given(annRegistered).when({ type: 'UpdateProfile' }).isAcceptedWithNothingToRecord());
});

describe('an account', () => {
  const suspended: UserEvent = { type: 'AccountSuspended' };
  const restored: UserEvent = { type: 'AccountRestored' };
  const gone: UserEvent = { type: 'AccountDeleted' };
  const byOperator = true;

  test('ends its sessions', () => given(annRegistered).when({ type: 'EndSessions' }).isAcceptedWith({ type: 'SessionsEnded' }));
  test('is suspended and restored by an operator', () => {
    given(annRegistered).when({ type: 'SuspendAccount', byOperator }).isAcceptedWith(suspended);
    given(annRegistered, suspended).when({ type: 'SuspendAccount', byOperator }).isAcceptedWithNothingToRecord();
    given(annRegistered, suspended).when({ type: 'RestoreAccount', byOperator }).isAcceptedWith(restored);
    given(annRegistered).when({ type: 'RestoreAccount', byOperator }).isAcceptedWithNothingToRecord();
  });
  test.each([followBob, post('hello'), deletePost(), { type: 'EndSessions' }, { type: 'DeleteAccount' }] as Command[])(
    'that is suspended can do nothing, and all again once it is restored: $type',
    (command) => {
      given(annRegistered, posted, suspended).when(command).isRejectedWith('account-suspended');
      expect(
        decider.decide(command, [annRegistered, posted, suspended, restored].reduce(decider.evolve, decider.initial(ann))).accepted,
      ).toBe(true);
    },
  );
  test('that is suspended can be worked on by an operator', () => {
    const suspendedAnn = given(annRegistered, posted, suspended);
    suspendedAnn.when({ type: 'DeletePost', postId: post1, authorId: ann, byOperator }).isAcceptedWith({ ...deleted, byOperator });
    suspendedAnn
      .when({ type: 'ChangePassword', passwordHash: '$new', byOperator })
      .isAcceptedWith({ type: 'PasswordChanged', passwordHash: '$new', byOperator });
    suspendedAnn.when({ type: 'DeleteAccount', byOperator }).isAcceptedWith({ type: 'AccountDeleted', byOperator });
  });
  test('is deleted for good, and its handle is never given again', () => {
    given(annRegistered).when({ type: 'DeleteAccount' }).isAcceptedWith(gone);
    given(annRegistered, gone).when(registerAnn).isRejectedWith('handle-taken');
    for (const command of [
      followBob,
      post('hello'),
      { type: 'RestoreAccount', byOperator },
      { type: 'DeleteAccount', byOperator },
    ] as const)
      given(annRegistered, gone).when(command).isRejectedWith('user-not-found');
  });
});
