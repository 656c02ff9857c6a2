import { describe, test } from 'vitest';
import { parseMessageId } from '../../../../src/network/messaging/direct-messages/events.ts';
import type { Decide } from '../../../../src/network/moderation/decisions/commands.ts';
import {
  commandLineDecisionId,
  parseDecisionId,
  type DecisionFields,
  type Measure,
  type ModerationDecided,
} from '../../../../src/network/moderation/decisions/events.ts';
import { annRegistered, bob, given, post1 } from '../../../support/given.ts';

const decisionId = parseDecisionId('01890000-0000-7000-8000-0000000000d1')!;
const laterId = parseDecisionId('01890000-0000-7000-8000-0000000000d2')!;
const decision = { decisionId, by: bob, postId: null, rule: '', words: 'Spam', until: null, reportIds: [] };

const decide = (measures: Measure[], more?: Partial<Decide>): Decide => ({ type: 'Decide', ...decision, measures, seen: null, ...more });
const decided = (measures: Measure[], more?: Partial<DecisionFields>): ModerationDecided => ({
  type: 'ModerationDecided',
  ...decision,
  measures,
  ...more,
});

const limited = { type: 'AccountLimited' } as const;
const unlimited = { type: 'AccountUnlimited' } as const;
const suspended = { type: 'AccountSuspended' } as const;
const restored = { type: 'AccountRestored' } as const;
const deleted = { type: 'AccountDeleted' } as const;
const appealed = { type: 'AppealMade', decisionId, words: 'It was a joke' } as const;
const restricted = [decided(['LIMIT', 'SUSPEND']), limited, suspended];

describe('Decide', () => {
  test('records the decision, followed by its effects', () => {
    given(annRegistered)
      .when(decide(['WARN']))
      .isAcceptedWith(decided(['WARN']));
    given(annRegistered)
      .when(decide(['LIMIT', 'SUSPEND']))
      .isAcceptedWith(...restricted);
    given(annRegistered)
      .when(decide(['REMOVE_AVATAR', 'REMOVE_HEADER']))
      .isAcceptedWith(
        decided(['REMOVE_AVATAR', 'REMOVE_HEADER']),
        { type: 'ProfileChanged', avatar: null },
        { type: 'ProfileChanged', header: null },
      );
  });

  test('lifts a limit and a suspension', () => {
    given(annRegistered, ...restricted)
      .when(decide(['UNLIMIT', 'RESTORE'], { decisionId: laterId, seen: decisionId }))
      .isAcceptedWith(decided(['UNLIMIT', 'RESTORE'], { decisionId: laterId }), unlimited, restored);
  });

  test('leaves out effects that would change nothing', () => {
    given(annRegistered)
      .when(decide(['UNLIMIT', 'RESTORE']))
      .isAcceptedWith(decided(['UNLIMIT', 'RESTORE']));
    given(annRegistered, suspended)
      .when(decide(['SUSPEND']))
      .isAcceptedWith(decided(['SUSPEND']));
  });

  test('deletes a post, unless it is already deleted', () => {
    const posted = { type: 'PostCreated', postId: post1, text: 'Buy now' } as const;
    given(annRegistered, posted)
      .when(decide(['DELETE'], { postId: post1 }))
      .isAcceptedWith(decided(['DELETE'], { postId: post1 }), { type: 'PostDeleted', postId: post1, byOperator: true });
    given(annRegistered, posted, { type: 'PostDeleted', postId: post1 })
      .when(decide(['DELETE'], { postId: post1 }))
      .isAcceptedWith(decided(['DELETE'], { postId: post1 }));
  });

  test('deletes a direct message', () => {
    const messageId = parseMessageId(post1)!;
    given(annRegistered, { type: 'MessageSent', messageId, to: [bob], text: 'Buy now' })
      .when(decide(['DELETE'], { postId: post1 }))
      .isAcceptedWith(decided(['DELETE'], { postId: post1 }), { type: 'MessageDeleted', messageId });
  });

  test('is rejected for another user’s post', () => {
    given(annRegistered)
      .when(decide(['DELETE'], { postId: post1 }))
      .isRejectedWith('post-not-found');
  });

  test('is rejected if the moderator has not seen the last decision', () => {
    given(annRegistered, decided(['WARN']))
      .when(decide([], { decisionId: laterId }))
      .isRejectedWith('already-decided');
  });

  test('can only dismiss the reports about a deleted account', () => {
    given(annRegistered, deleted).when(decide([])).isAcceptedWith(decided([]));
    given(annRegistered, deleted)
      .when(decide(['WARN']))
      .isRejectedWith('account-deleted');
  });

  test('is rejected for an unregistered user', () => {
    given().when(decide([])).isRejectedWith('user-not-found');
  });
});

describe('EndMeasures', () => {
  const end = { type: 'EndMeasures', decisionId } as const;
  const ended = { type: 'MeasuresEnded', decisionId } as const;

  test('lifts the restrictions once', () => {
    given(annRegistered, ...restricted)
      .when(end)
      .isAcceptedWith(ended, unlimited, restored);
    given(annRegistered, ...restricted, ended, unlimited, restored)
      .when(end)
      .isAcceptedWithNothingToRecord();
  });

  test('keeps a restriction that a later decision has renewed', () => {
    given(annRegistered, ...restricted, decided(['SUSPEND'], { decisionId: laterId }))
      .when(end)
      .isAcceptedWith(ended, unlimited);
  });
});

describe('Appeal', () => {
  const appeal = { ...appealed, type: 'Appeal' } as const;

  test('is possible once, even while suspended', () => {
    given(annRegistered, ...restricted)
      .when(appeal)
      .isAcceptedWith(appealed);
    given(annRegistered, ...restricted, appealed)
      .when(appeal)
      .isRejectedWith('cannot-appeal');
  });

  test('is rejected for a decision that only sent a message, and for an unknown decision', () => {
    given(annRegistered, decided(['MESSAGE']))
      .when(appeal)
      .isRejectedWith('cannot-appeal');
    given(annRegistered).when(appeal).isRejectedWith('cannot-appeal');
  });

  test('is possible against a suspension from the command line while it lasts', () => {
    const command = { ...appeal, decisionId: commandLineDecisionId };
    given(annRegistered, suspended)
      .when(command)
      .isAcceptedWith({ ...appealed, decisionId: commandLineDecisionId });
    given(annRegistered, suspended, restored).when(command).isRejectedWith('cannot-appeal');
  });
});

describe('AnswerAppeal', () => {
  const grant = { type: 'AnswerAppeal', decisionId, by: bob, granted: true, words: '' } as const;
  const granted = { ...grant, type: 'AppealAnswered' } as const;

  test('lifts the restrictions only if the appeal is granted', () => {
    given(annRegistered, ...restricted, appealed)
      .when(grant)
      .isAcceptedWith(granted, unlimited, restored);
    given(annRegistered, ...restricted, appealed)
      .when({ ...grant, granted: false })
      .isAcceptedWith({ ...granted, granted: false });
  });

  test('needs an open appeal', () => {
    given(annRegistered, ...restricted)
      .when(grant)
      .isRejectedWith('already-decided');
    given(annRegistered, ...restricted, appealed, granted)
      .when(grant)
      .isRejectedWith('already-decided');
  });

  test('is rejected for a deleted account', () => {
    given(annRegistered, ...restricted, appealed, deleted)
      .when(grant)
      .isRejectedWith('account-deleted');
  });
});

describe('SetRole', () => {
  const promote = { type: 'SetRole', by: bob, moderator: true } as const;
  const demote = { ...promote, moderator: false };
  const promoted = { type: 'RoleGiven', by: bob } as const;

  test('grants and revokes the role', () => {
    given(annRegistered).when(promote).isAcceptedWith(promoted);
    given(annRegistered, promoted).when(demote).isAcceptedWith({ type: 'RoleTaken', by: bob });
  });

  test('records nothing if the role stays the same', () => {
    given(annRegistered, promoted).when(promote).isAcceptedWithNothingToRecord();
    given(annRegistered).when(demote).isAcceptedWithNothingToRecord();
  });

  test('is rejected for a deleted account', () => {
    given(annRegistered, promoted, deleted).when(promote).isRejectedWith('account-deleted');
  });
});

test.each([
  [
    { type: 'MakeNote', by: bob, words: 'Watch' },
    { type: 'NoteMade', by: bob, words: 'Watch' },
  ],
  [
    { type: 'RecordResetLink', by: null },
    { type: 'ResetLinkGiven', by: null },
  ],
  [{ type: 'DeleteSuspendedAccount' }, deleted],
] as const)('%o is accepted for a suspended account, but not for a deleted one', (command, event) => {
  given(annRegistered, suspended).when(command).isAcceptedWith(event);
  given(annRegistered, deleted).when(command).isRejectedWith('account-deleted');
});
