import { describe, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { bob, given } from '../../../support/given.ts';

describe('the channel’s actor', () => {
  const created = { type: 'ChannelCreated', access: 'INVITATION', posting: 'MEMBERS' } as const;
  const link = (code: string, expiresAt = 10) => ({ type: 'ChannelLinkCreated', code, expiresAt, by: bob }) as const;
  const admit = { type: 'AdmitByLink', userId: bob, code: 'a' } as const;
  test('refuses an admission that a ban has overtaken', () =>
    given(created, link('a'), { type: 'UserBlocked', blockedId: bob }).when(admit).isRejectedWith('banned-from-channel'));
  test('refuses an admission that a revocation has overtaken', () =>
    given(created, link('a'), { type: 'ChannelLinkEnded', code: 'a' }).when(admit).isRejectedWith('channel-link-invalid'));
  test('refuses an admission that a demotion has overtaken', () =>
    given(created, link('a'), { type: 'ChannelManagerRemoved', userId: bob }).when(admit).isRejectedWith('channel-link-invalid'));
  test('turns away a newcomer whose sign-up a revocation has overtaken', () =>
    given(created, link('a'), { type: 'ChannelLinkEnded', code: 'a' })
      .when({ ...admit, type: 'AdmitGuestByLink' })
      .isAcceptedWith({ type: 'FollowerRemoved', followerId: bob }));

  const full = [link('old', 5), ...Array.from({ length: limits.channelLinksMax - 1 }, (_, at) => link(`code${at}`))];
  const create = { type: 'CreateChannelLink', code: 'new', expiresAt: 20 } as const;
  test('limits the number of links', () =>
    given(created, ...full)
      .when({ ...create, now: 4 })
      .isRejectedWith('too-many-channel-links'));
  test('ends expired links to make room', () =>
    given(created, ...full)
      .when({ ...create, now: 5 })
      .isAcceptedWith({ type: 'ChannelLinkEnded', code: 'old' }, { type: 'ChannelLinkCreated', code: 'new', expiresAt: 20 }));
});
