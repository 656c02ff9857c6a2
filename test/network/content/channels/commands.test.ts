import { describe, expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import type { UserEvent } from '../../../../src/events/event-types.ts';
import type { UserId } from '../../../../src/events/ids.ts';
import { keepDemotions } from '../../../../src/network/content/channels/recovery.ts';
import { annRegistered, bob, given, post1 } from '../../../support/given.ts';

const cy = '0c0c0c0c-0000-5000-8000-000000000003' as UserId;
const created: UserEvent = { type: 'ChannelCreated', access: 'APPROVAL', posting: 'MEMBERS' };
const manager = (userId: UserId): UserEvent => ({ type: 'ChannelManagerAdded', userId });
const demoted = (userId: UserId): UserEvent => ({ type: 'ChannelManagerRemoved', userId });
const invited = (userId: UserId): UserEvent => ({ type: 'ChannelInvitationSent', userId });
const removed = (followerId: UserId): UserEvent => ({ type: 'FollowerRemoved', followerId });
const suspended: UserEvent = { type: 'AccountSuspended' };
const banned = (blockedId: UserId): UserEvent => ({ type: 'UserBlocked', blockedId });
const invitedManager = (userId: UserId): UserEvent => ({ type: 'ChannelInvitationSent', userId, admitsAs: 'MANAGER' });
const others = Array.from({ length: limits.channelManagersMax }, (_, at) => manager(`${bob.slice(0, -4)}${1000 + at}` as UserId));
const bobsChannel = [created, manager(bob)];

describe('CreateChannel', () => {
  const create = { type: 'CreateChannel', profile: { name: 'Bees' }, access: 'APPROVAL', posting: 'MEMBERS', managerId: bob } as const;
  test('locks a private channel in its first commit, and invites its manager', () =>
    given()
      .when(create)
      .isAcceptedWith(created, { type: 'ProfileChanged', name: 'Bees' }, { type: 'AccountLocked' }, manager(bob), invited(bob)));
  test('ignores a repetition', () => given(created).when(create).isAcceptedWithNothingToRecord());
  test('does not revive a deleted channel', () =>
    given(created, { type: 'AccountDeleted' }).when(create).isRejectedWith('channel-not-found'));
});

describe('UpdateChannel', () => {
  const update = { type: 'UpdateChannel', by: bob, profile: {}, access: 'INVITATION' } as const;
  test('switches between the private kinds', () =>
    given(...bobsChannel)
      .when(update)
      .isAcceptedWith({ type: 'ChannelRulesChanged', access: 'INVITATION', posting: 'MEMBERS' }));
  test('never opens a private channel', () =>
    given(...bobsChannel)
      .when({ ...update, access: 'OPEN' })
      .isRejectedWith('channel-access-fixed'));
  test('rejects a former manager', () =>
    given(...bobsChannel, demoted(bob))
      .when(update)
      .isRejectedWith('not-a-channel-manager'));
  test('rejects a suspended channel', () =>
    given(...bobsChannel, suspended)
      .when(update)
      .isRejectedWith('channel-suspended'));
});

test('DeleteChannel cannot delete a user', () => given(annRegistered).when({ type: 'DeleteChannel' }).isRejectedWith('channel-not-found'));

describe('SetChannelRole', () => {
  const set = { type: 'SetChannelRole', userId: cy, absent: [] } as const;
  test('a ban ends the rights and the membership in one commit', () =>
    given(...bobsChannel, manager(cy))
      .when({ ...set, by: bob, role: 'BANNED' })
      .isAcceptedWith(demoted(cy), removed(cy), { type: 'UserBlocked', blockedId: cy }));
  test('the last manager cannot step down', () =>
    given(...bobsChannel)
      .when({ ...set, by: bob, userId: bob, role: 'MEMBER' })
      .isRejectedWith('last-channel-manager'));
  test('staff appoint a manager only if the others are absent', () => {
    const appoint = { ...set, role: 'MANAGER', ifUnmanaged: true } as const;
    given(...bobsChannel)
      .when(appoint)
      .isRejectedWith('not-a-channel-manager');
    given(...bobsChannel)
      .when({ ...appoint, absent: [bob] })
      .isAcceptedWith(manager(cy));
  });
  test('rejects a manager beyond the limit', () => {
    given(created, ...others)
      .when({ ...set, role: 'MANAGER' })
      .isRejectedWith('too-many-channel-managers');
  });
  test('does not promote someone who was banned a moment ago', () =>
    given(...bobsChannel, banned(cy))
      .when({ ...set, by: bob, role: 'MANAGER' })
      .isRejectedWith('user-not-in-channel'));
});

describe('AdmitToChannel', () => {
  const admit = { type: 'AdmitToChannel', userId: cy, role: 'MANAGER' } as const;
  test('lifts a ban and invites in one commit', () =>
    given(created, banned(cy)).when(admit).isAcceptedWith({ type: 'UserUnblocked', blockedId: cy }, invitedManager(cy)));
  test('counts the managers who are still joining, and then keeps the ban', () =>
    given(created, banned(cy), ...others.slice(1), invitedManager(bob))
      .when(admit)
      .isRejectedWith('too-many-channel-managers'));
  test('changes the role of an unfinished admission', () =>
    given(created, invitedManager(cy))
      .when({ ...admit, role: 'MEMBER' })
      .isAcceptedWith({ type: 'ChannelInvitationSent', userId: cy, admitsAs: 'MEMBER' }));
});

describe('UseChannelInvitation', () => {
  const use = { type: 'UseChannelInvitation', userId: cy } as const;
  test('accepts an invited user', () => given(created, invited(cy)).when(use).isAcceptedWith({ type: 'FollowerAccepted', followerId: cy }));
  test('promotes an invited manager', () =>
    given(created, invitedManager(cy)).when(use).isAcceptedWith({ type: 'FollowerAccepted', followerId: cy }, manager(cy)));
  test('ignores a withdrawn invitation', () => given(created, invited(cy), removed(cy)).when(use).isAcceptedWithNothingToRecord());
});

describe('LeaveChannel', () => {
  const leave = { type: 'LeaveChannel', userId: bob, absent: [], byOperator: true } as const;
  test('works in a suspended channel', () => given(created, suspended).when(leave).isAcceptedWith(removed(bob)));
  test('rejects the only manager who can still act', () =>
    given(...bobsChannel, manager(cy))
      .when({ ...leave, absent: [cy] })
      .isRejectedWith('last-channel-manager'));
});

test('RemoveChannelPost ignores a post that is gone', () =>
  given(annRegistered).when({ type: 'RemoveChannelPost', postId: post1, byOperator: true }).isAcceptedWithNothingToRecord());

describe('after a transfer', () => {
  const transferred: UserEvent[] = [...bobsChannel, manager(cy), { type: 'ChannelOwnerChanged', userId: cy, by: bob }];
  test.for([
    { type: 'DeleteChannel' },
    { type: 'SetChannelRole', userId: cy, role: 'BANNED', absent: [] },
    { type: 'TransferChannel', userId: bob },
    { type: 'RequestChannelRevert', revertId: 'r', managerId: cy, since: 0 },
  ] as const)("the former owner's $type comes too late", (command) =>
    given(...transferred)
      .when({ ...command, by: bob, ineligible: [] })
      .isRejectedWith('not-the-channel-owner'),
  );
  test('an owner who leaves names the successor', () =>
    given(...transferred)
      .when({ type: 'LeaveChannel', userId: cy, absent: [], ineligible: [], byOperator: true })
      .isAcceptedWith(demoted(cy), removed(cy), { type: 'ChannelOwnerChanged', userId: bob, by: cy }));
  test('a recovery keeps it only if the new owner is a manager in the copy', () => {
    const carryOver = (at: number) =>
      keepDemotions.carryOver(transferred.slice(at) as never, transferred.slice(0, at) as never, {} as never);
    expect([carryOver(-1), carryOver(-2)]).toEqual([transferred.slice(-1), []]);
  });
});
