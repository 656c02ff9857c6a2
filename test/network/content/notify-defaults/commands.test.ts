import { describe, test } from 'vitest';
import { bob, given } from '../../../support/given.ts';

const channel = [
  { type: 'ChannelCreated', access: 'APPROVAL', posting: 'MEMBERS' },
  { type: 'ChannelManagerAdded', userId: bob },
] as const;
const off = { type: 'ChannelNotifyDefaultSet', setting: 'OFF' } as const;

describe('InitializeNotifyDefault', () => {
  const initialize = { type: 'InitializeNotifyDefault', setting: 'NEW_MEMBERS', byOperator: true } as const;
  test('also reaches a suspended channel', () =>
    given(...channel, { type: 'AccountSuspended' })
      .when(initialize)
      .isAcceptedWith({ ...off, setting: 'NEW_MEMBERS' }));
  test("does not override a manager's choice", () =>
    given(...channel, off)
      .when(initialize)
      .isAcceptedWithNothingToRecord());
});

describe('UpdateChannel', () => {
  const update = { type: 'UpdateChannel', by: bob, profile: {}, notifyDefault: 'OFF' } as const;
  test('records OFF for a channel that has no default yet', () =>
    given(...channel)
      .when(update)
      .isAcceptedWith(off));
  test('ignores a repetition', () =>
    given(...channel, off)
      .when(update)
      .isAcceptedWithNothingToRecord());
});
