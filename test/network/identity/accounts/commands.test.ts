import { describe, test } from 'vitest';
import { parseAccountKey } from '../../../../src/events/ids.ts';
import { ann, annRegistered, bob, given, post1 } from '../../../support/given.ts';
import { identityLinked, identityUnlinked, passkeyAdded, passkeyRemoved, passwordRemoved } from '../login-events.ts';

const byOperator = true;
const suspended = { type: 'AccountSuspended' } as const;
const restored = { type: 'AccountRestored' } as const;
const deleted = { type: 'AccountDeleted' } as const;
const passwordChanged = { type: 'PasswordChanged', passwordHash: '$new' } as const;
const codeCreated = { type: 'RecoveryCodeMade', codeHash: 'code' } as const;
const codeUsed = { type: 'RecoveryCodeUsed' } as const;

describe('RegisterUser', () => {
  const register = { type: 'RegisterUser', handle: parseAccountKey('ann')!, name: 'Ann', passwordHash: '$new' } as const;
  const registered = { ...register, type: 'UserRegistered' } as const;

  test('registers an available handle', () => {
    given().when(register).isAcceptedWith(registered);
  });

  test('links an external identity in the same commit', () => {
    given()
      .when({ ...register, identity: identityLinked.identity })
      .isAcceptedWith(registered, identityLinked);
  });

  test('is rejected if the handle is taken, even by a suspended or deleted account', () => {
    given(annRegistered).when(register).isRejectedWith('handle-taken');
    given(annRegistered, suspended).when(register).isRejectedWith('handle-taken');
    given(annRegistered, deleted).when(register).isRejectedWith('handle-taken');
  });
});

describe('UpdateProfile', () => {
  test('changes only the given fields', () => {
    given(annRegistered).when({ type: 'UpdateProfile', bio: 'Writer' }).isAcceptedWith({ type: 'ProfileChanged', bio: 'Writer' });
    given(annRegistered).when({ type: 'UpdateProfile', name: 'Anna' }).isAcceptedWith({ type: 'ProfileChanged', name: 'Anna' });
  });

  test('clears the bio', () => {
    given(annRegistered).when({ type: 'UpdateProfile', bio: '' }).isAcceptedWith({ type: 'ProfileChanged', bio: '' });
  });

  test('records nothing if no field is given', () => {
    given(annRegistered).when({ type: 'UpdateProfile' }).isAcceptedWithNothingToRecord();
  });
});

describe('ChangeFaces', () => {
  test('sets and removes images in the same event as the text fields', () => {
    const avatar = { id: 'a'.repeat(32), width: 400, height: 400, animated: false, blurhash: '000000' };
    given(annRegistered)
      .when({ type: 'ChangeFaces', name: 'Anna', faces: { avatar, header: null } })
      .isAcceptedWith({ type: 'ProfileChanged', name: 'Anna', avatar, header: null });
  });
});

describe('ChangePassword', () => {
  const change = { ...passwordChanged, type: 'ChangePassword' } as const;

  test('changes the password', () => {
    given(annRegistered).when(change).isAcceptedWith(passwordChanged);
  });

  test('records which session stays logged in', () => {
    given(annRegistered)
      .when({ ...change, keptSession: 'session' })
      .isAcceptedWith({ ...passwordChanged, keptSession: 'session' });
  });

  test('lets an operator change the password of a suspended account', () => {
    given(annRegistered, suspended)
      .when({ ...change, byOperator })
      .isAcceptedWith({ ...passwordChanged, byOperator });
  });
});

describe('RemovePassword', () => {
  const remove = { type: 'RemovePassword', keptSession: passwordRemoved.keptSession } as const;

  test('removes the password if a passkey or an identity remains', () => {
    given(annRegistered, passkeyAdded).when(remove).isAcceptedWith(passwordRemoved);
    given(annRegistered, identityLinked).when(remove).isAcceptedWith(passwordRemoved);
  });

  test('records nothing without a password', () => {
    given(annRegistered, passkeyAdded, passwordRemoved).when(remove).isAcceptedWithNothingToRecord();
  });

  test('is rejected for the last login method, even with a recovery code', () => {
    given(annRegistered).when(remove).isRejectedWith('last-way-in');
    given(annRegistered, codeCreated).when(remove).isRejectedWith('last-way-in');
  });
});

describe('MakeRecoveryCode', () => {
  test('creates or replaces the code', () => {
    const create = { ...codeCreated, type: 'MakeRecoveryCode' } as const;
    given(annRegistered).when(create).isAcceptedWith(codeCreated);
    given(annRegistered, { ...codeCreated, codeHash: 'older' })
      .when(create)
      .isAcceptedWith(codeCreated);
  });
});

describe('RecoverAccount', () => {
  const recover = { type: 'RecoverAccount', codeHash: codeCreated.codeHash, passwordHash: '$new' } as const;

  test('consumes the code and sets the password', () => {
    given(annRegistered, codeCreated).when(recover).isAcceptedWith(codeUsed, passwordChanged);
  });

  test('is rejected for an unknown, used or replaced code', () => {
    given(annRegistered).when(recover).isRejectedWith('wrong-recovery-code');
    given(annRegistered, codeCreated, codeUsed).when(recover).isRejectedWith('wrong-recovery-code');
    given(annRegistered, codeCreated, { ...codeCreated, codeHash: 'newer' })
      .when(recover)
      .isRejectedWith('wrong-recovery-code');
  });
});

describe('ResetWaysIn', () => {
  const reset = { type: 'ResetWaysIn', passwordHash: '$new', kept: [], keepsIdentity: false } as const;
  const allMethods = [passkeyAdded, identityLinked, codeCreated];

  test('sets the password and removes the other login methods and the recovery code', () => {
    given(annRegistered, ...allMethods)
      .when(reset)
      .isAcceptedWith(passkeyRemoved, identityUnlinked, codeUsed, passwordChanged);
  });

  test('keeps only the listed methods', () => {
    given(annRegistered, ...allMethods, { ...passkeyAdded, keyId: 'laptop' })
      .when({ ...reset, kept: ['laptop', codeCreated.codeHash], keepsIdentity: true })
      .isAcceptedWith(passkeyRemoved, passwordChanged);
  });

  test('only sets the password if there is nothing to remove', () => {
    given(annRegistered).when(reset).isAcceptedWith(passwordChanged);
  });

  test('lets an operator reset a suspended account', () => {
    given(annRegistered, suspended)
      .when({ ...reset, byOperator })
      .isAcceptedWith({ ...passwordChanged, byOperator });
  });
});

describe('EndSessions', () => {
  test('is always recorded', () => {
    const ended = { type: 'SessionsEnded' } as const;
    given(annRegistered).when({ type: 'EndSessions' }).isAcceptedWith(ended);
    given(annRegistered, ended).when({ type: 'EndSessions' }).isAcceptedWith(ended);
  });
});

describe('SuspendAccount', () => {
  const suspend = { type: 'SuspendAccount', byOperator } as const;

  test('suspends the account once', () => {
    given(annRegistered).when(suspend).isAcceptedWith(suspended);
    given(annRegistered, suspended).when(suspend).isAcceptedWithNothingToRecord();
  });
});

describe('RestoreAccount', () => {
  const restore = { type: 'RestoreAccount', byOperator } as const;

  test('lifts a suspension', () => {
    given(annRegistered, suspended).when(restore).isAcceptedWith(restored);
  });

  test('records nothing for an active account', () => {
    given(annRegistered).when(restore).isAcceptedWithNothingToRecord();
  });

  test('is rejected for a deleted account', () => {
    given(annRegistered, deleted).when(restore).isRejectedWith('user-not-found');
  });
});

describe('DeleteAccount', () => {
  test('deletes the account', () => {
    given(annRegistered).when({ type: 'DeleteAccount' }).isAcceptedWith(deleted);
  });

  test('lets an operator delete a suspended account, but not a deleted one', () => {
    const command = { type: 'DeleteAccount', byOperator } as const;
    given(annRegistered, suspended)
      .when(command)
      .isAcceptedWith({ ...deleted, byOperator });
    given(annRegistered, deleted).when(command).isRejectedWith('user-not-found');
  });
});

describe('the account status', () => {
  const posted = { type: 'PostCreated', postId: post1, text: 'hello' } as const;
  const deletePost = { type: 'DeletePost', postId: post1, authorId: ann } as const;
  const postDeleted = { type: 'PostDeleted', postId: post1 } as const;
  const cases = [
    { command: { type: 'FollowUser', followeeId: bob }, events: [{ type: 'UserFollowed', followeeId: bob }] },
    { command: { type: 'UnfollowUser', followeeId: bob }, events: [] },
    { command: { ...posted, type: 'CreatePost' }, events: [] },
    { command: deletePost, events: [postDeleted] },
    { command: { type: 'EndSessions' }, events: [{ type: 'SessionsEnded' }] },
    { command: { type: 'DeleteAccount' }, events: [deleted] },
  ] as const;

  test.each(cases)('prevents $command.type before registration and after deletion', ({ command }) => {
    given().when(command).isRejectedWith('user-not-found');
    given(annRegistered, deleted).when(command).isRejectedWith('user-not-found');
  });

  test.each(cases)('prevents $command.type until a suspension is lifted', ({ command, events }) => {
    given(annRegistered, posted, suspended).when(command).isRejectedWith('account-suspended');
    given(annRegistered, posted, suspended, restored)
      .when(command)
      .isAcceptedWith(...events);
  });

  test("does not prevent an operator from deleting a suspended user's post", () => {
    given(annRegistered, posted, suspended)
      .when({ ...deletePost, byOperator })
      .isAcceptedWith({ ...postDeleted, byOperator });
  });
});
