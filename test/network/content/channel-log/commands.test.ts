import { describe, test } from 'vitest';
import type { UserEvent } from '../../../../src/events/event-types.ts';
import type { UserId } from '../../../../src/events/ids.ts';
import { bob, given } from '../../../support/given.ts';

const cy = '0c0c0c0c-0000-5000-8000-000000000003' as UserId;
const channel: UserEvent[] = [
  { type: 'ChannelCreated', access: 'APPROVAL', posting: 'MEMBERS' },
  { type: 'ChannelManagerAdded', userId: bob },
];
const request = { revertId: 'r', managerId: cy, since: 0 };
const reverting: UserEvent[] = [...channel, { type: 'ChannelRevertRequested', ...request }];
const progress = { revertId: 'r', batches: 1, results: [] };

test('a channel runs one revert at a time', () =>
  given(...reverting)
    .when({ type: 'RequestChannelRevert', ...request, ineligible: [] })
    .isRejectedWith('channel-revert-in-progress'));

test('a batch is recorded once', () =>
  given(...reverting, { type: 'ChannelRevertAdvanced', ...progress, cursor: { kind: 'ROLE', targetId: cy } })
    .when({ type: 'AdvanceChannelRevert', ...progress })
    .isAcceptedWithNothingToRecord());

describe('RevertChannelRole', () => {
  const step = {
    type: 'RevertChannelRole',
    revertId: 'r',
    undoes: 1,
    userId: cy,
    role: 'MEMBER',
    isMember: false,
    ineligible: [],
  } as const;
  const reverted = { type: 'ChannelActionReverted', kind: 'ROLE', targetId: cy, undoes: 1 } as const;
  test('begins an admission that notifies nobody', () =>
    given(...reverting)
      .when(step)
      .isAcceptedWith({ type: 'ChannelInvitationSent', userId: cy, admitsAs: 'MEMBER' }, reverted));
  test.for<UserEvent>([
    reverted,
    { type: 'UserBlocked', blockedId: cy },
    { type: 'FollowerRemoved', followerId: cy },
    { type: 'ChannelRevertAdvanced', ...progress },
  ])('has no effect if $type has overtaken it', (event) =>
    given(...reverting, event)
      .when(step)
      .isAcceptedWithNothingToRecord(),
  );
  test('never demotes the owner', () =>
    given(...reverting)
      .when({ ...step, userId: bob, isMember: true })
      .isAcceptedWithNothingToRecord());
});
