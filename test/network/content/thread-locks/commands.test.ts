import { test } from 'vitest';
import { annRegistered, bob, given, post1 } from '../../../support/given.ts';

const lock = { threadId: post1, authority: 'STAFF', by: bob } as const;

test('LockThread also works while the author is suspended', () =>
  given(annRegistered, { type: 'AccountSuspended' })
    .when({ type: 'LockThread', ...lock, locked: true })
    .isAcceptedWith({ type: 'ThreadLocked', ...lock }));

test('LockThread records nothing if the thread is in that state already', () =>
  given(annRegistered)
    .when({ type: 'LockThread', ...lock, locked: false, changesNothing: true })
    .isAcceptedWithNothingToRecord());

test('LockThread is rejected in a suspended channel', () =>
  given({ type: 'ChannelCreated', access: 'OPEN', posting: 'MEMBERS' }, { type: 'AccountSuspended' })
    .when({ type: 'LockThread', ...lock, locked: false })
    .isRejectedWith('channel-suspended'));
