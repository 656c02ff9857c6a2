import { describe, expect, test } from 'vitest';
import type { Command } from '../../../../src/actors/decider.ts';
import { userIdOf } from '../../../../src/events/ids.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { decider } from '../../../../src/network/commands.ts';
import { bystanderCharge, createCharge, directCharge } from '../../../../src/network/instance/rate-limits/charges.ts';
import { computeCharges, policyOf, withoutDropped, type RateLimitPolicy } from '../../../../src/network/instance/rate-limits/policy.ts';
import { ann, annRegistered, bob, given, post1, post2 } from '../../../support/given.ts';

test.each([true, false])('SetRateLimitExemption records %s even if it was recorded before', (exempt) => {
  const recorded = { type: 'RateLimitExemptionSet', exempt } as const;
  given(annRegistered, recorded).when({ type: 'SetRateLimitExemption', exempt, byOperator: true }).isAcceptedWith(recorded);
});

describe('a command over its rate limit', () => {
  const mute = { type: 'MuteUser', otherId: bob, overRate: true } as const;

  test('is rejected if it would record something', () => {
    given(annRegistered).when(mute).isRejectedWith('too-fast');
  });

  test('is accepted if it changes nothing', () => {
    given(annRegistered)
      .when({ ...mute, type: 'UnblockUser' })
      .isAcceptedWithNothingToRecord();
  });

  test('keeps its own rejection', () => {
    given(annRegistered)
      .when({ ...mute, otherId: ann })
      .isRejectedWith('cannot-mute-self');
  });

  test('is accepted if its policy is unlimited', () => {
    given(annRegistered)
      .when({ ...mute, type: 'BlockUser' })
      .isAcceptedWith({ type: 'UserBlocked', blockedId: bob });
  });
});

const namespace = '0c0c0c0c-0000-5000-8000-000000000003';
const cyd = userIdOf('cyd' as AccountKey, namespace);

const commandsWith = (policy: RateLimitPolicy<Command>) =>
  [...decider.definitions.values()].filter(({ rateLimit }) => rateLimit === policy).map(({ type }) => type);
const chargesFor = (command: Command) => computeCharges(policyOf(command, decider), command, ann, namespace);

test.each([
  [
    'unlimited',
    [
      'AdmitGuest',
      'AdmitGuestByLink',
      'AdmitToChannel',
      'AdvanceChannelRevert',
      'AnswerAppeal',
      'Appeal',
      'AppealForChannel',
      'ApplyDomainMeasure',
      'ApproveQuote',
      'BlockDomain',
      'BlockUser',
      'CancelAccountDeletion',
      'CancelScheduledPost',
      'ChangeHandle',
      'ChangePassword',
      'ClaimHandle',
      'CloseChannel',
      'CorrectPost',
      'Decide',
      'DecideChannel',
      'DeferAccountDeletion',
      'DeferPostDeletion',
      'DeleteAccount',
      'DeleteChannel',
      'DeleteMessage',
      'DeletePost',
      'DeleteRecord',
      'DeleteSuspendedAccount',
      'DeleteUneditedPost',
      'DetachReply',
      'EndSession',
      'EndSessions',
      'ExpirePost',
      'FailScheduledPost',
      'FinishAccountDeletion',
      'ForgetHandle',
      'InitializeNotifyDefault',
      'KeepChannelRole',
      'LinkDeletedReply',
      'LinkExternalId',
      'MakeNote',
      'MakeReport',
      'MigrateBlock',
      'MigrateChannel',
      'MigrateConversation',
      'MigrateFilter',
      'MigrateFollow',
      'MigrateLike',
      'MigratePost',
      'MigratePostingDefault',
      'MigrateProfile',
      'MigrateRecord',
      'MigrateReplyRule',
      'MigrateRepost',
      'MigrateRole',
      'MigrateTracker',
      'NarrowPost',
      'PurgeMessage',
      'PurgePost',
      'PurgeProfile',
      'PurgeReaction',
      'PurgeReport',
      'RecordAdmission',
      'RecordEmailAddress',
      'RecordOrigin',
      'RecordResetLink',
      'RecoverAccount',
      'RegisterUser',
      'RemoveChannelPost',
      'RemovePasskey',
      'RemovePost',
      'ResetWaysIn',
      'RestorePost',
      'RevertChannelPin',
      'RevertChannelRole',
      'RevertChannelUpdate',
      'RevertThreadLock',
      'RevokeChannelLink',
      'RevokeQuote',
      'SetRateLimitExemption',
      'SetRole',
      'StopTracker',
      'SuspendChannel',
      'UnfollowUser',
      'UnlinkIdentity',
      'UseChannelInvitation',
      'VoidHandleClaims',
    ],
  ],
  [
    'own-counter',
    [
      'AllowGroupRejoin',
      'ArchiveConversation',
      'ChangeAnswerRule',
      'ChangeLock',
      'ChangePrivacy',
      'CreateChannelLink',
      'CreateFilter',
      'HideAnswer',
      'LeaveChannel',
      'LeaveThread',
      'MuteConversation',
      'MuteUser',
      'MuteWord',
      'RemoveFollower',
      'RequestChannelRevert',
      'TransferChannel',
      'UpdateFilter',
      'UseChannelLink',
      'WithdrawChannelRequest',
    ],
  ],
  ['follows', ['AdmitByLink', 'FollowUser']],
  ['posts', ['Repost']],
  [
    'profile',
    [
      'AddAlias',
      'ChangeFaces',
      'CreateChannel',
      'MoveAccount',
      'RecordMemberInvitation',
      'RemoveAlias',
      'StoreRemoteActor',
      'UpdateChannel',
      'UpdateProfile',
    ],
  ],
] as const)('the policy %s applies to exactly these commands', (policy, types) => {
  expect(commandsWith(policy).toSorted()).toEqual(types);
});

test('a command without a policy uses the shared counter, and one with its own counter does not', () => {
  expect(chargesFor({ type: 'PinPost', postId: post1 })).toEqual([{ rate: 'commands', key: `commands ${ann}`, amount: 1 }]);
  expect(chargesFor({ type: 'MuteUser', otherId: bob })).toEqual([{ rate: 'commands', key: `MuteUser ${ann}`, amount: 1 }]);
});

test('a reply is charged for everyone it notifies, and can be sent without the bystanders', () => {
  const plain = { type: 'CreatePost', postId: post1, text: 'Hello', inReplyTo: { postId: post2, authorId: bob } } as const;
  const reply = { ...plain, details: { to: [cyd] } };
  expect(chargesFor(reply)).toEqual([
    createCharge('posts', ann),
    createCharge('mentions', ann),
    directCharge(ann, bob),
    bystanderCharge(ann, cyd),
  ]);
  expect(withoutDropped(policyOf(reply, decider), reply, [bystanderCharge(ann, cyd)])).toStrictEqual(plain);
});
