import { describe, test } from 'vitest';
import type { DecisionId } from '../../../../src/network/moderation/decisions/events.ts';
import { ann, bob, given } from '../../../support/given.ts';

describe('the channel’s actor', () => {
  const created = { type: 'ChannelCreated', access: 'APPROVAL', posting: 'MEMBERS' } as const;
  const managed = { type: 'ChannelManagerAdded', userId: ann } as const;
  const decision = { decisionId: 'first' as DecisionId, by: ann, rule: '', words: '', reportIds: [] };
  const decide = { type: 'DecideChannel', ...decision } as const;
  const decided = { type: 'ModerationDecided', ...decision, postId: null, until: null } as const;

  test('replaces all managers in one commit', () =>
    given(created, managed)
      .when({ ...decide, measures: ['REPLACE_MANAGERS'], managerId: bob })
      .isAcceptedWith(
        { ...decided, measures: ['REPLACE_MANAGERS'], channel: { managerId: bob } },
        { type: 'ChannelManagerRemoved', userId: ann },
        { type: 'ChannelManagerAdded', userId: bob },
      ));
  test('refuses a new manager whom a ban has overtaken', () =>
    given(created, { type: 'UserBlocked', blockedId: bob })
      .when({ ...decide, measures: ['REPLACE_MANAGERS'], managerId: bob })
      .isRejectedWith('user-not-in-channel'));
  test('refuses to appoint a manager if another has just been appointed', () =>
    given(created, managed)
      .when({ ...decide, measures: ['APPOINT_MANAGER'], managerId: bob, absent: [] })
      .isRejectedWith('not-a-channel-manager'));
  test('refuses an action against a deleted channel', () =>
    given(created, { type: 'AccountDeleted' })
      .when({ ...decide, measures: ['SUSPEND'] })
      .isRejectedWith('channel-not-found'));
  test('refuses an appeal by someone who is not a manager', () =>
    given(created, managed, { ...decided, measures: ['SUSPEND'], channel: {} }, { type: 'AccountSuspended' })
      .when({ type: 'AppealForChannel', decisionId: decision.decisionId, by: bob, words: 'Please' })
      .isRejectedWith('cannot-appeal'));
});
