import { describe, test } from 'vitest';
import type { UserId } from '../../../../src/events/ids.ts';
import { bob, given } from '../../../support/given.ts';

const guest = '0c0c0c0c-0000-5000-8000-000000000003' as UserId;
const bobsChannel = [
  { type: 'ChannelCreated', access: 'INVITATION', posting: 'MEMBERS' },
  { type: 'ChannelManagerAdded', userId: bob },
] as const;

describe('AdmitGuest', () => {
  const admit = { type: 'AdmitGuest', userId: guest, inviterId: bob } as const;
  const refused = { type: 'FollowerRemoved', followerId: guest } as const;
  test('admits the guest of a manager', () =>
    given(...bobsChannel)
      .when(admit)
      .isAcceptedWith({ type: 'ChannelInvitationSent', userId: guest, admitsAs: 'MEMBER' }));
  test('ends the admission if the inviter was demoted', () =>
    given(...bobsChannel, { type: 'ChannelManagerRemoved', userId: bob })
      .when(admit)
      .isAcceptedWith(refused));
  test('does not lift a ban', () =>
    given(...bobsChannel, { type: 'UserBlocked', blockedId: guest })
      .when(admit)
      .isAcceptedWith(refused));
});
