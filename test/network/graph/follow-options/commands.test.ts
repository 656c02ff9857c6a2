import { test } from 'vitest';
import { annRegistered, bob, given } from '../../../support/given.ts';

const followed = { type: 'UserFollowed', followeeId: bob } as const;
const notify = { type: 'SetFollowOptions', followeeId: bob, notify: true } as const;

test('records only the options that the command names', () =>
  given(annRegistered, followed).when(notify).isAcceptedWith({ type: 'FollowOptionChosen', followeeId: bob, option: 'notify', on: true }));

test('rejects options once the follow has ended', () =>
  given(annRegistered, followed, { type: 'UserBlocked', blockedId: bob }).when(notify).isRejectedWith('follow-required'));
