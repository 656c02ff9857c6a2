import { fc } from '../../support/fast-check.ts';
import { describe, expect, it, test } from 'vitest';
import { decodeCommit, encodeCommit } from '../../../src/events/codec.ts';
import { LogCorrupt, type RecordedCommit } from '../../../src/events/event-log.ts';
import type { ListId } from '../../../src/network/feeds/lists/events.ts';
import { extensionStream } from '../../../src/network/extension/rule/events.ts';
import { registrationStream } from '../../../src/network/identity/registration/events.ts';
import { webhookStream } from '../../../src/network/integration/webhooks/events.ts';
import { eventTypes } from '../../../src/network/events.ts';
import type { DomainEvent, EventType } from '../../../src/events/event-types.ts';
import { membersOnlyStream } from '../../../src/network/instance/members-only/events.ts';
import { linkPreviewsStream } from '../../../src/network/content/link-previews/events.ts';
import type { AccountKey } from '../../../src/platform/handle.ts';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import type { DecisionId } from '../../../src/network/moderation/decisions/events.ts';
import type { ReportId } from '../../../src/network/model/values/report-id.ts';
import { limits } from '../../../src/config/limits.ts';
import { creationStream } from '../../../src/network/instance/new-site/events.ts';
import { rememberedSettingsStream } from '../../../src/network/instance/remembered-settings/events.ts';
import { outboundStream } from '../../../src/network/instance/outbound/events.ts';
import type { ConversationId, MessageId } from '../../../src/network/messaging/direct-messages/events.ts';
import { erasureStreams } from '../../../src/network/instance/erasure/events.ts';
import { serverIdentityStream } from '../../../src/network/instance/members-only/federating.ts';
import { rewindsStream, type CommandId, type RunId, type StreamName, type UserId } from '../../../src/events/ids.ts';
import { deliveryProgressStream } from '../../../src/network/federation/delivery/outbox/events.ts';

const userId = '5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10' as UserId;
const otherId = '9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21' as UserId;
const channelId = '3c1d5e7f-2a4b-8c6d-9e0f-1a2b3c4d5e6f' as UserId;
const postId = '019a8c5e-7b1a-7c3d-8e4f-0123456789ab' as PostId;
const parentId = '019a8c5e-0000-7000-8000-00000000abcd' as PostId;
const runId = '019a8c5e-1111-7111-8111-111111111111' as RunId;
const listId = '019a8c5e-3333-7333-8333-333333333333' as ListId;
const reportId = '019a8c5e-2222-7222-8222-222222222222' as ReportId;
const decisionId = '019a8c5e-3333-7333-8333-333333333333' as DecisionId;
const stream = `user-${userId}` as StreamName;
const time = 1_763_700_000_123;

const recordedOf = (event: DomainEvent, rest: Partial<RecordedCommit> = {}): RecordedCommit => ({
  commit: 9,
  stream,
  firstVersion: 3,
  predecessor: 8,
  time,
  events: [event],
  ...rest,
});

const written = (json: string, event: DomainEvent) => [`[1,"${stream}",3,8,${time},null,[${json}]]`, recordedOf(event)] as const;

// The exact bytes that version 1 wrote. Never change them, because existing logs contain them. Add new fixtures for a new schema version.
const version1: Record<
  EventType | 'a reply' | 'a report of a post' | 'a report of an earlier version' | 'several, with metadata',
  readonly [json: string, commit: RecordedCommit]
> = {
  UserRegistered: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",0,null,1763700000123,["YWJj","f1"],[["UserRegistered",1,"ada_l","Ada Lövelace","$argon2id$v=19$m=19456,t=2,p=1$c2FsdA$aGFzaA"]]]`,
    recordedOf(
      {
        type: 'UserRegistered',
        handle: 'ada_l' as AccountKey,
        name: 'Ada Lövelace',
        passwordHash: '$argon2id$v=19$m=19456,t=2,p=1$c2FsdA$aGFzaA',
      },
      { firstVersion: 0, predecessor: null, metadata: { commandId: 'YWJj' as CommandId, fingerprint: 'f1' } },
    ),
  ],
  UserBlocked: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["UserBlocked",1,"9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21"]]]`,
    recordedOf({ type: 'UserBlocked', blockedId: otherId }),
  ],
  UserUnblocked: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["UserUnblocked",1,"9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21"]]]`,
    recordedOf({ type: 'UserUnblocked', blockedId: otherId }),
  ],
  UserMuted: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["UserMuted",1,"9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21"]]]`,
    recordedOf({ type: 'UserMuted', mutedId: otherId }),
  ],
  MuteTimed: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["MuteTimed",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab",1763700060123]]]`,
    recordedOf({ type: 'MuteTimed', mutedId: postId as never, until: 1763700060123 }),
  ],
  WordMuted: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["WordMuted",1,"moth",null]]]`,
    recordedOf({ type: 'WordMuted', word: 'moth', until: null }),
  ],
  FilterSaved: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["FilterSaved",1,"106955278584600341","Weather","warn",["home"],null]]]`,
    recordedOf({
      type: 'FilterSaved',
      filterId: '106955278584600341',
      title: 'Weather',
      action: 'warn',
      contexts: ['home'],
      expiresAt: null,
    }),
  ],
  FilterDeleted: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["FilterDeleted",1,"106955278584600341"]]]`,
    recordedOf({ type: 'FilterDeleted', filterId: '106955278584600341' }),
  ],
  FilterKeywordSaved: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["FilterKeywordSaved",1,"106955278584600341","145350636688098651","hail",true]]]`,
    recordedOf({ type: 'FilterKeywordSaved', filterId: '106955278584600341', id: '145350636688098651', keyword: 'hail', wholeWord: true }),
  ],
  FilterKeywordRemoved: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["FilterKeywordRemoved",1,"106955278584600341","145350636688098651"]]]`,
    recordedOf({ type: 'FilterKeywordRemoved', filterId: '106955278584600341', id: '145350636688098651' }),
  ],
  WordUnmuted: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["WordUnmuted",1,"moth"]]]`,
    recordedOf({ type: 'WordUnmuted', word: 'moth' }),
  ],
  DefaultSensitivityChosen: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["DefaultSensitivityChosen",1,true]]]`,
    recordedOf({ type: 'DefaultSensitivityChosen', sensitive: true }),
  ],
  DefaultLanguageChosen: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["DefaultLanguageChosen",1,"de"]]]`,
    recordedOf({ type: 'DefaultLanguageChosen', language: 'de' }),
  ],
  ConversationAccepted: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ConversationAccepted",1,"9b2f6c1e-40d7-83a5-1c6e-7f0a2b3c4d5e"]]]`,
    recordedOf({ type: 'ConversationAccepted', conversationId: '9b2f6c1e-40d7-83a5-1c6e-7f0a2b3c4d5e' as ConversationId }),
  ],
  GroupRejoinAllowed: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["GroupRejoinAllowed",1,"9b2f6c1e-40d7-83a5-1c6e-7f0a2b3c4d5e"]]]`,
    recordedOf({ type: 'GroupRejoinAllowed', conversationId: '9b2f6c1e-40d7-83a5-1c6e-7f0a2b3c4d5e' as ConversationId }),
  ],
  GroupRejoinForbidden: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["GroupRejoinForbidden",1,"9b2f6c1e-40d7-83a5-1c6e-7f0a2b3c4d5e"]]]`,
    recordedOf({ type: 'GroupRejoinForbidden', conversationId: '9b2f6c1e-40d7-83a5-1c6e-7f0a2b3c4d5e' as ConversationId }),
  ],
  ConversationMuted: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ConversationMuted",1,"9b2f6c1e-40d7-83a5-1c6e-7f0a2b3c4d5e"]]]`,
    recordedOf({ type: 'ConversationMuted', conversationId: '9b2f6c1e-40d7-83a5-1c6e-7f0a2b3c4d5e' as ConversationId }),
  ],
  ConversationUnmuted: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ConversationUnmuted",1,"9b2f6c1e-40d7-83a5-1c6e-7f0a2b3c4d5e"]]]`,
    recordedOf({ type: 'ConversationUnmuted', conversationId: '9b2f6c1e-40d7-83a5-1c6e-7f0a2b3c4d5e' as ConversationId }),
  ],
  ConversationArchived: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ConversationArchived",1,"9b2f6c1e-40d7-83a5-1c6e-7f0a2b3c4d5e","019aa4b6-c97b-7000-8000-00000000000a"]]]`,
    recordedOf({
      type: 'ConversationArchived',
      conversationId: '9b2f6c1e-40d7-83a5-1c6e-7f0a2b3c4d5e' as ConversationId,
      messageId: '019aa4b6-c97b-7000-8000-00000000000a' as MessageId,
    }),
  ],
  ConversationUnarchived: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ConversationUnarchived",1,"9b2f6c1e-40d7-83a5-1c6e-7f0a2b3c4d5e","019aa4b6-c97b-7000-8000-00000000000a"]]]`,
    recordedOf({
      type: 'ConversationUnarchived',
      conversationId: '9b2f6c1e-40d7-83a5-1c6e-7f0a2b3c4d5e' as ConversationId,
      messageId: '019aa4b6-c97b-7000-8000-00000000000a' as MessageId,
    }),
  ],
  TrackerLaunched: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["TrackerLaunched",1,"3d1c5e7a-2b4f-4c6d-8e0f-1a2b3c4d5e6f",["moth"],"NDJSON_FILE","news",1763700000000]]]`,
    recordedOf({
      type: 'TrackerLaunched',
      trackerId: '3d1c5e7a-2b4f-4c6d-8e0f-1a2b3c4d5e6f',
      track: ['moth'],
      source: 'NDJSON_FILE',
      endpoint: 'news',
      launchedAt: 1763700000000,
    }),
  ],
  TrackerStopped: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["TrackerStopped",1,"3d1c5e7a-2b4f-4c6d-8e0f-1a2b3c4d5e6f",1763700000100]]]`,
    recordedOf({ type: 'TrackerStopped', trackerId: '3d1c5e7a-2b4f-4c6d-8e0f-1a2b3c4d5e6f', stoppedAt: 1763700000100 }),
  ],
  UpgradeExemptionSet: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["UpgradeExemptionSet",1,1763700000000]]]`,
    recordedOf({ type: 'UpgradeExemptionSet', exemptBefore: 1763700000000 }),
  ],
  DefaultVisibilityChosen: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["DefaultVisibilityChosen",1,"followers",false]]]`,
    recordedOf({ type: 'DefaultVisibilityChosen', visibility: 'followers', whileLocked: false }),
  ],
  ErasureScheduled: [
    `[1,"erasure-schedule",3,8,1763700000123,null,[["ErasureScheduled",1,604800000,86400000]]]`,
    { ...recordedOf({ type: 'ErasureScheduled', intervalMs: 604_800_000, graceMs: 86_400_000 }), stream: erasureStreams.ErasureScheduled },
  ],
  ErasureStarted: [
    `[1,"erasure-attempts",3,8,1763700000123,null,[["ErasureStarted",1,2,5]]]`,
    { ...recordedOf({ type: 'ErasureStarted', attempt: 2, deletedBy: 5 }), stream: erasureStreams.ErasureStarted },
  ],
  ErasureFailed: [
    `[1,"erasure-attempts",3,8,1763700000123,null,[["ErasureFailed",1,2,5,"no space"]]]`,
    { ...recordedOf({ type: 'ErasureFailed', attempt: 2, deletedBy: 5, reason: 'no space' }), stream: erasureStreams.ErasureFailed },
  ],
  ErasureCompleted: [
    `[1,"erasure-results",3,8,1763700000123,null,[["ErasureCompleted",1,7,1763700000000,1]]]`,
    {
      ...recordedOf({ type: 'ErasureCompleted', cutoff: 7, deletedBy: 1_763_700_000_000, holds: 1 }),
      stream: erasureStreams.ErasureCompleted,
    },
  ],
  WebhookCheckpointed: [
    `[1,"webhook",3,8,1763700000123,null,[["WebhookCheckpointed",1,"01a1b2c3000000000000000700000badcafe"]]]`,
    { ...recordedOf({ type: 'WebhookCheckpointed', cursor: '01a1b2c3000000000000000700000badcafe' }), stream: webhookStream },
  ],
  OutboundBlocked: [
    `[1,"outbound",3,8,1763700000123,null,[["OutboundBlocked",1]]]`,
    { ...recordedOf({ type: 'OutboundBlocked' }), stream: outboundStream },
  ],
  LinkPreviewAttached: written(
    `["LinkPreviewAttached",1,"${postId}",2,false,{"url":"https://a.example/","title":"A","description":"B","siteName":"C"}]`,
    {
      type: 'LinkPreviewAttached',
      postId,
      version: 2,
      followersOnly: false,
      preview: { url: 'https://a.example/', title: 'A', description: 'B', siteName: 'C' },
    },
  ),
  LinkPreviewRemoved: written(`["LinkPreviewRemoved",1,"${postId}"]`, { type: 'LinkPreviewRemoved', postId }),
  TrendModerated: written(`["TrendModerated",1,"hashtag","spam",true]`, {
    type: 'TrendModerated',
    kind: 'hashtag',
    name: 'spam',
    removed: true,
  }),
  LinkPreviewsSet: [
    `[1,"link-previews",3,8,1763700000123,null,[["LinkPreviewsSet",1,true]]]`,
    { ...recordedOf({ type: 'LinkPreviewsSet', enabled: true }), stream: linkPreviewsStream },
  ],
  InteractionPolicyChanged: written(`["InteractionPolicyChanged",1,"${postId}",{"reply":{"allowed":[],"onRequest":["followers"]}}]`, {
    type: 'InteractionPolicyChanged',
    postId,
    policy: { reply: { allowed: [], onRequest: ['followers'] } },
  }),
  InteractionApproved: written(`["InteractionApproved",1,"reply","${postId}","${otherId}","https://a.example/1"]`, {
    type: 'InteractionApproved',
    interaction: 'reply',
    postId,
    userId: otherId,
    uri: 'https://a.example/1',
  }),
  ReplyDetached: written(`["ReplyDetached",1,"${postId}"]`, { type: 'ReplyDetached', postId }),
  QuoteHeld: written(`["QuoteHeld",1,"${postId}"]`, { type: 'QuoteHeld', postId }),
  QuoteApproved: written(`["QuoteApproved",1,"${postId}","${otherId}","${postId}"]`, {
    type: 'QuoteApproved',
    postId,
    authorId: otherId,
    quotedId: postId,
  }),
  PollOpened: written(`["PollOpened",1,"${postId}",5]`, { type: 'PollOpened', postId, endsAt: 5 }),
  PollRemoved: written(`["PollRemoved",1,"${postId}"]`, { type: 'PollRemoved', postId }),
  RemoteActorSuspended: written(`["RemoteActorSuspended",1,{"receivedAt":5}]`, {
    type: 'RemoteActorSuspended',
    lastUpdate: { receivedAt: 5 },
  }),
  RemoteActorChanged: written(`["RemoteActorChanged",1,"hash","",null]`, { type: 'RemoteActorChanged', uriHash: 'hash', digest: '' }),
  DomainRuleSet: written(`["DomainRuleSet",1,"spam.example","limit",true,false,"Spam"]`, {
    type: 'DomainRuleSet',
    domain: 'spam.example',
    severity: 'limit',
    rejectMedia: true,
    rejectReports: false,
    comment: 'Spam',
  }),
  DomainRuleRemoved: written(`["DomainRuleRemoved",1,"spam.example"]`, { type: 'DomainRuleRemoved', domain: 'spam.example' }),
  PostExpired: written(`["PostExpired",1,"${postId}"]`, { type: 'PostExpired', postId }),
  AllowListEnabled: written(`["AllowListEnabled",1]`, { type: 'AllowListEnabled' }),
  AllowListDisabled: written(`["AllowListDisabled",1]`, { type: 'AllowListDisabled' }),
  DomainMeasureApplied: written(`["DomainMeasureApplied",1,"limit"]`, { type: 'DomainMeasureApplied', measure: 'limit' }),
  VoteReplaced: written(`["VoteReplaced",1,"${postId}"]`, { type: 'VoteReplaced', postId }),
  ReportForwarded: written(`["ReportForwarded",1,"${reportId}","${userId}"]`, { type: 'ReportForwarded', reportId, userId }),
  ServerKeyCreated: [
    `[1,"server-identity",3,8,1763700000123,null,[["ServerKeyCreated",1,"https://social.example","v1.abc"]]]`,
    { ...recordedOf({ type: 'ServerKeyCreated', origin: 'https://social.example', sealedKey: 'v1.abc' }), stream: serverIdentityStream },
  ],
  MembersOnlyEnabled: [
    `[1,"members-only",3,8,1763700000123,null,[["MembersOnlyEnabled",1]]]`,
    { ...recordedOf({ type: 'MembersOnlyEnabled' }), stream: membersOnlyStream },
  ],
  MembersOnlyDisabled: [
    `[1,"members-only",3,8,1763700000123,null,[["MembersOnlyDisabled",1]]]`,
    { ...recordedOf({ type: 'MembersOnlyDisabled' }), stream: membersOnlyStream },
  ],
  SiteCreated: [
    `[1,"creation",3,8,1763700000123,null,[["SiteCreated",1]]]`,
    { ...recordedOf({ type: 'SiteCreated' }), stream: creationStream },
  ],
  SettingRemembered: [
    `[1,"remembered-settings",3,8,1763700000123,null,[["SettingRemembered",1,"backupTo","/mnt/backup","log","/srv/data"]]]`,
    {
      ...recordedOf({ type: 'SettingRemembered', name: 'backupTo', value: '/mnt/backup', logId: 'log', location: '/srv/data' }),
      stream: rememberedSettingsStream,
    },
  ],
  SiteMovedAway: [
    `[1,"outbound",3,8,1763700000123,null,[["SiteMovedAway",1]]]`,
    { ...recordedOf({ type: 'SiteMovedAway' }), stream: outboundStream },
  ],
  SiteRewound: [
    `[1,"rewinds",3,8,1763700000123,null,[["SiteRewound",1,"restore"]]]`,
    { ...recordedOf({ type: 'SiteRewound', cause: 'restore' }), stream: rewindsStream },
  ],
  RetractionsDelivered: [
    `[1,"delivery-progress",3,8,1763700000123,null,[["RetractionsDelivered",1,2,[["down.example",1]]]]]`,
    { ...recordedOf({ type: 'RetractionsDelivered', until: 2, behind: [['down.example', 1]] }), stream: deliveryProgressStream },
  ],
  SiteResumed: [
    `[1,"rewinds",3,8,1763700000123,null,[["SiteResumed",1]]]`,
    { ...recordedOf({ type: 'SiteResumed' }), stream: rewindsStream },
  ],
  OutboundAllowed: [
    `[1,"outbound",3,8,1763700000123,null,[["OutboundAllowed",1]]]`,
    { ...recordedOf({ type: 'OutboundAllowed' }), stream: outboundStream },
  ],
  RequiredExtensionChanged: [
    `[1,"extension",3,8,1763700000123,null,[["RequiredExtensionChanged",1,"running"]]]`,
    { ...recordedOf({ type: 'RequiredExtensionChanged', name: 'running' }), stream: extensionStream },
  ],
  RegistrationModeChanged: [
    `[1,"registration",3,8,1763700000123,null,[["RegistrationModeChanged",1,"APPROVAL"]]]`,
    { ...recordedOf({ type: 'RegistrationModeChanged', mode: 'APPROVAL' }), stream: registrationStream },
  ],
  PrivacyChosen: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["PrivacyChosen",1,"strangersApart",true]]]`,
    recordedOf({ type: 'PrivacyChosen', choice: 'strangersApart', on: true }),
  ],
  UserUnmuted: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["UserUnmuted",1,"9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21"]]]`,
    recordedOf({ type: 'UserUnmuted', mutedId: otherId }),
  ],
  PostLiked: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["PostLiked",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab","9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21"]]]`,
    recordedOf({ type: 'PostLiked', postId, authorId: otherId }),
  ],
  ReactionEmojisSet: written('["ReactionEmojisSet",1,["👍"]]', { type: 'ReactionEmojisSet', emojis: ['👍'] }),
  PostUnliked: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["PostUnliked",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab","9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21"]]]`,
    recordedOf({ type: 'PostUnliked', postId, authorId: otherId }),
  ],
  PostReposted: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["PostReposted",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab","9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21"]]]`,
    recordedOf({ type: 'PostReposted', postId, authorId: otherId }),
  ],
  RepostUndone: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["RepostUndone",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab","9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21"]]]`,
    recordedOf({ type: 'RepostUndone', postId, authorId: otherId }),
  ],
  PostBookmarked: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["PostBookmarked",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab"]]]`,
    recordedOf({ type: 'PostBookmarked', postId }),
  ],
  AnswerRuleChanged: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["AnswerRuleChanged",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab","nobody"]]]`,
    recordedOf({ type: 'AnswerRuleChanged', postId, rule: 'nobody' }),
  ],
  AnswerHidden: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["AnswerHidden",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab"]]]`,
    recordedOf({ type: 'AnswerHidden', postId }),
  ],
  AnswerUnhidden: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["AnswerUnhidden",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab"]]]`,
    recordedOf({ type: 'AnswerUnhidden', postId }),
  ],
  ThreadLeft: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ThreadLeft",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab"]]]`,
    recordedOf({ type: 'ThreadLeft', postId }),
  ],
  ThreadLocked: written(`["ThreadLocked",1,"${postId}","STAFF","${otherId}",null,null]`, {
    type: 'ThreadLocked',
    threadId: postId,
    authority: 'STAFF',
    by: otherId,
  }),
  ThreadUnlocked: written(`["ThreadUnlocked",1,"${postId}","SERVER",null,null,true]`, {
    type: 'ThreadUnlocked',
    threadId: postId,
    authority: 'SERVER',
    migrated: true,
  }),
  ThreadRejoined: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ThreadRejoined",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab"]]]`,
    recordedOf({ type: 'ThreadRejoined', postId }),
  ],
  ThreadFollowed: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ThreadFollowed",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab"]]]`,
    recordedOf({ type: 'ThreadFollowed', threadId: postId }),
  ],
  ThreadUnfollowed: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ThreadUnfollowed",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab"]]]`,
    recordedOf({ type: 'ThreadUnfollowed', threadId: postId }),
  ],
  DomainBlocked: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["DomainBlocked",1,"spam.example"]]]`,
    recordedOf({ type: 'DomainBlocked', domain: 'spam.example' }),
  ],
  DomainUnblocked: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["DomainUnblocked",1,"spam.example"]]]`,
    recordedOf({ type: 'DomainUnblocked', domain: 'spam.example' }),
  ],
  TagFollowed: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["TagFollowed",1,"tides"]]]`,
    recordedOf({ type: 'TagFollowed', tag: 'tides' }),
  ],
  TagUnfollowed: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["TagUnfollowed",1,"tides"]]]`,
    recordedOf({ type: 'TagUnfollowed', tag: 'tides' }),
  ],
  ListCreated: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ListCreated",1,"019a8c5e-3333-7333-8333-333333333333","Quay"]]]`,
    recordedOf({ type: 'ListCreated', listId, title: 'Quay' }),
  ],
  ListRenamed: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ListRenamed",1,"019a8c5e-3333-7333-8333-333333333333","Quay"]]]`,
    recordedOf({ type: 'ListRenamed', listId, title: 'Quay' }),
  ],
  ListReplyPolicyChanged: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ListReplyPolicyChanged",1,"019a8c5e-3333-7333-8333-333333333333","none"]]]`,
    recordedOf({ type: 'ListReplyPolicyChanged', listId, replyPolicy: 'none' }),
  ],
  ListDeleted: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ListDeleted",1,"019a8c5e-3333-7333-8333-333333333333"]]]`,
    recordedOf({ type: 'ListDeleted', listId }),
  ],
  ListMemberAdded: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ListMemberAdded",1,"019a8c5e-3333-7333-8333-333333333333","9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21"]]]`,
    recordedOf({ type: 'ListMemberAdded', listId, memberId: otherId }),
  ],
  ListMemberRemoved: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ListMemberRemoved",1,"019a8c5e-3333-7333-8333-333333333333","9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21"]]]`,
    recordedOf({ type: 'ListMemberRemoved', listId, memberId: otherId }),
  ],
  BookmarkRemoved: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["BookmarkRemoved",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab"]]]`,
    recordedOf({ type: 'BookmarkRemoved', postId }),
  ],
  PostEdited: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["PostEdited",1,"${postId}",2,"so",{"language":"en"},["ada"]]]]`,
    recordedOf({ type: 'PostEdited', postId, number: 2, text: 'so', details: { language: 'en' }, formerHandles: ['ada'] }),
  ],
  FollowOptionChosen: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["FollowOptionChosen",1,"you","notify",true]]]`,
    recordedOf({ type: 'FollowOptionChosen', followeeId: 'you' as never, option: 'notify', on: true }),
  ],
  QuotePolicyChanged: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["QuotePolicyChanged",1,"${postId}","nobody"]]]`,
    recordedOf({ type: 'QuotePolicyChanged', postId, policy: 'nobody' }),
  ],
  DefaultQuotePolicyChosen: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["DefaultQuotePolicyChosen",1,"followers"]]]`,
    recordedOf({ type: 'DefaultQuotePolicyChosen', policy: 'followers' }),
  ],
  NotificationSenderAccepted: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["NotificationSenderAccepted",1,"you"]]]`,
    recordedOf({ type: 'NotificationSenderAccepted', senderId: 'you' as never }),
  ],
  QuoteRevoked: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["QuoteRevoked",1,"${postId}"]]]`,
    recordedOf({ type: 'QuoteRevoked', postId }),
  ],
  PollVoted: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["PollVoted",1,"${postId}",[0,2]]]]`,
    recordedOf({ type: 'PollVoted', postId, choices: [0, 2] }),
  ],
  PollEnded: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["PollEnded",1,"${postId}"]]]`,
    recordedOf({ type: 'PollEnded', postId }),
  ],
  PostScheduled: written(`["PostScheduled",1,"id",2,9,"hi","${postId}",{"language":"en"}]`, {
    type: 'PostScheduled',
    scheduleId: 'id' as never,
    revision: 2,
    scheduledAt: 9,
    text: 'hi',
    parentId: postId,
    details: { language: 'en' },
  }),
  ScheduledPostCanceled: written('["ScheduledPostCanceled",1,"id"]', { type: 'ScheduledPostCanceled', scheduleId: 'id' as never }),
  ScheduledPostPublished: written('["ScheduledPostPublished",1,"id"]', { type: 'ScheduledPostPublished', scheduleId: 'id' as never }),
  ScheduledPostFailed: written('["ScheduledPostFailed",1,"id","blocked"]', {
    type: 'ScheduledPostFailed',
    scheduleId: 'id' as never,
    code: 'blocked',
  }),
  AliasAdded: written(`["AliasAdded",1,"you","a@b","uri"]`, { type: 'AliasAdded', aliasId: 'you' as never, handle: 'a@b', uri: 'uri' }),
  RowMigrated: written('["RowMigrated",1,"ab",true]', { type: 'RowMigrated', subject: 'ab', isOwned: true }),
  PostNarrowed: written(`["PostNarrowed",1,"${postId}","channel","${channelId}"]`, {
    type: 'PostNarrowed',
    postId,
    visibility: 'channel',
    channelId,
  }),
  MigrationHoldsChanged: written('["MigrationHoldsChanged",1,"user",["ab"],true]', {
    type: 'MigrationHoldsChanged',
    kind: 'user',
    subjects: ['ab'],
    isHeld: true,
  }),
  DeletionDeferred: written('["DeletionDeferred",1,9,null,true]', { type: 'DeletionDeferred', asOf: 9, wasHidden: true }),
  DeletionCanceled: written('["DeletionCanceled",1]', { type: 'DeletionCanceled' }),
  DeletedReplyLinked: written(`["DeletedReplyLinked",1,"${postId}","${postId}",false]`, {
    type: 'DeletedReplyLinked',
    postId,
    parentId: postId,
    isRestricted: false,
  }),
  JoinDateSet: written('["JoinDateSet",1,9]', { type: 'JoinDateSet', joinedAt: 9 }),
  ChannelCreated: written('["ChannelCreated",1,"APPROVAL","MEMBERS"]', { type: 'ChannelCreated', access: 'APPROVAL', posting: 'MEMBERS' }),
  ChannelRulesChanged: written('["ChannelRulesChanged",1,"INVITATION","MANAGERS"]', {
    type: 'ChannelRulesChanged',
    access: 'INVITATION',
    posting: 'MANAGERS',
  }),
  ChannelInvitationSent: written(`["ChannelInvitationSent",1,"${otherId}"]`, { type: 'ChannelInvitationSent', userId: otherId }),
  ChannelInvitationAnswered: written(`["ChannelInvitationAnswered",1,"${otherId}",false,null]`, {
    type: 'ChannelInvitationAnswered',
    userId: otherId,
    accepted: false,
  }),
  ChannelRequestAnswered: written(`["ChannelRequestAnswered",1,"${otherId}",true]`, {
    type: 'ChannelRequestAnswered',
    userId: otherId,
    accepted: true,
  }),
  ChannelManagerAdded: written(`["ChannelManagerAdded",1,"${otherId}"]`, { type: 'ChannelManagerAdded', userId: otherId }),
  ChannelManagerRemoved: written(`["ChannelManagerRemoved",1,"${otherId}"]`, { type: 'ChannelManagerRemoved', userId: otherId }),
  ChannelModerated: written('["ChannelModerated",1,null]', { type: 'ChannelModerated' }),
  ChannelPostRemoved: written(`["ChannelPostRemoved",1,"${postId}",null]`, { type: 'ChannelPostRemoved', postId }),
  PostRemoved: written(`["PostRemoved",1,"${postId}","MANAGER","${otherId}",null,null,"Spam",null]`, {
    type: 'PostRemoved',
    postId,
    authority: 'MANAGER',
    by: otherId,
    reason: 'Spam',
  }),
  PostRestored: written(`["PostRestored",1,"${postId}","SERVER",null,null,true]`, {
    type: 'PostRestored',
    postId,
    authority: 'SERVER',
    silent: true,
  }),
  PostRemovalExtended: written(`["PostRemovalExtended",1,"${postId}"]`, { type: 'PostRemovalExtended', postId }),
  PostPurged: written(`["PostPurged",1,"${postId}",null]`, { type: 'PostPurged', postId }),
  ChannelCreatorsSet: written('["ChannelCreatorsSet",1,"EVERYONE"]', { type: 'ChannelCreatorsSet', creators: 'EVERYONE' }),
  SmallCommunitySet: written('["SmallCommunitySet",1,true]', { type: 'SmallCommunitySet', on: true }),
  MediaPerPostSet: written('["MediaPerPostSet",1,10]', { type: 'MediaPerPostSet', count: 10 }),
  PostLengthSet: written('["PostLengthSet",1,140]', { type: 'PostLengthSet', length: 140 }),
  AliasRemoved: written(`["AliasRemoved",1,"you"]`, { type: 'AliasRemoved', aliasId: 'you' as never }),
  AccountMoved: written(`["AccountMoved",1,"you"]`, { type: 'AccountMoved', targetId: 'you' as never }),
  AccountMoveCanceled: written(`["AccountMoveCanceled",1]`, { type: 'AccountMoveCanceled' }),
  PrivateNoteSaved: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["PrivateNoteSaved",1,"you","hi"]]]`,
    recordedOf({ type: 'PrivateNoteSaved', otherId: 'you' as never, text: 'hi' }),
  ],
  PrivateNoteCleared: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["PrivateNoteCleared",1,"you"]]]`,
    recordedOf({ type: 'PrivateNoteCleared', otherId: 'you' as never }),
  ],
  RecordCreated: written(`["RecordCreated",1,"id","kudos","key","${postId}","{}"]`, {
    type: 'RecordCreated',
    recordId: 'id' as never,
    collection: 'kudos',
    key: 'key',
    postId,
    data: '{}',
  }),
  RecordDeleted: written('["RecordDeleted",1,"id","kudos","key"]', {
    type: 'RecordDeleted',
    recordId: 'id' as never,
    collection: 'kudos',
    key: 'key',
  }),
  PostPinned: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["PostPinned",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab"]]]`,
    recordedOf({ type: 'PostPinned', postId }),
  ],
  PostUnpinned: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["PostUnpinned",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab"]]]`,
    recordedOf({ type: 'PostUnpinned', postId }),
  ],
  MessageSent: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["MessageSent",1,"${postId}",["you"],"hi"]]]`,
    recordedOf({ type: 'MessageSent', messageId: postId as never, to: ['you' as never], text: 'hi' }),
  ],
  MessageLiked: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["MessageLiked",1,"${postId}","you"]]]`,
    recordedOf({ type: 'MessageLiked', messageId: postId as never, senderId: 'you' as never }),
  ],
  MessageUnliked: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["MessageUnliked",1,"${postId}"]]]`,
    recordedOf({ type: 'MessageUnliked', messageId: postId as never }),
  ],
  MessageDeleted: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["MessageDeleted",1,"${postId}"]]]`,
    recordedOf({ type: 'MessageDeleted', messageId: postId as never }),
  ],
  ReportMade: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ReportMade",1,"019a8c5e-2222-7222-8222-222222222222","9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21",null,"spam"]]]`,
    recordedOf({ type: 'ReportMade', reportId, userId: otherId, reason: 'spam' }),
  ],
  'a report of a post': [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ReportMade",1,"019a8c5e-2222-7222-8222-222222222222","9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21","019a8c5e-7b1a-7c3d-8e4f-0123456789ab","spam"]]]`,
    recordedOf({ type: 'ReportMade', reportId, userId: otherId, postId, reason: 'spam' }),
  ],
  ModerationDecided: written(`["ModerationDecided",1,"${decisionId}","${otherId}",null,["LIMIT"],"Be kind","No",5,["${reportId}"]]`, {
    type: 'ModerationDecided',
    decisionId,
    by: otherId,
    postId: null,
    measures: ['LIMIT'],
    rule: 'Be kind',
    words: 'No',
    until: 5,
    reportIds: [reportId],
  }),
  MeasuresEnded: written(`["MeasuresEnded",1,"${decisionId}"]`, { type: 'MeasuresEnded', decisionId }),
  AccountLimited: written('["AccountLimited",1]', { type: 'AccountLimited' }),
  AccountUnlimited: written('["AccountUnlimited",1]', { type: 'AccountUnlimited' }),
  NoteMade: written(`["NoteMade",1,"${otherId}","Hm"]`, { type: 'NoteMade', by: otherId, words: 'Hm' }),
  AppealMade: written(`["AppealMade",1,"${decisionId}","Why"]`, { type: 'AppealMade', decisionId, words: 'Why' }),
  AppealAnswered: written(`["AppealAnswered",1,"${decisionId}","${otherId}",true,"Yes"]`, {
    type: 'AppealAnswered',
    decisionId,
    by: otherId,
    granted: true,
    words: 'Yes',
  }),
  RoleGiven: written(`["RoleGiven",1,"${otherId}"]`, { type: 'RoleGiven', by: otherId }),
  'a report of an earlier version': written(`["ReportMade",2,"${reportId}","${otherId}","${postId}","spam",0,1]`, {
    type: 'ReportMade',
    reportId,
    userId: otherId,
    postId,
    reason: 'spam',
    versions: { first: 0, last: 1 },
  }),
  RateLimitExemptionSet: written('["RateLimitExemptionSet",1,true]', { type: 'RateLimitExemptionSet', exempt: true }),
  RoleTaken: written(`["RoleTaken",1,"${otherId}"]`, { type: 'RoleTaken', by: otherId }),
  EmailAddressSet: written('["EmailAddressSet",1,2,"ada@example.org","de",9]', {
    type: 'EmailAddressSet',
    revision: 2,
    address: 'ada@example.org',
    language: 'de',
    trustedSince: 9,
  }),
  EmailAddressRemoved: written('["EmailAddressRemoved",1,3]', { type: 'EmailAddressRemoved', revision: 3 }),
  InvitationCreated: written(`["InvitationCreated",1,"ba78","abc","Choir",30,8,9,"${otherId}","MODERATOR",0]`, {
    type: 'InvitationCreated',
    invitationId: 'ba78',
    code: 'abc',
    note: 'Choir',
    uses: 30,
    createdAt: 8,
    expiresAt: 9,
    issuer: { id: otherId, role: 'MODERATOR', term: 0 },
  }),
  ChannelAdmissionRequested: written(`["ChannelAdmissionRequested",1,"club","${otherId}"]`, {
    type: 'ChannelAdmissionRequested',
    channelId: 'club' as never,
    inviterId: otherId,
  }),
  ChannelOwnerChanged: written(`["ChannelOwnerChanged",1,"${otherId}",null,true]`, {
    type: 'ChannelOwnerChanged',
    userId: otherId,
    byStaff: true,
  }),
  ChannelNotifyDefaultSet: written('["ChannelNotifyDefaultSet",1,"NEW_MEMBERS"]', {
    type: 'ChannelNotifyDefaultSet',
    setting: 'NEW_MEMBERS',
  }),
  ChannelActionLogged: written(`["ChannelActionLogged",1,"PIN","a","OFF","ON","${otherId}"]`, {
    type: 'ChannelActionLogged',
    kind: 'PIN',
    targetId: 'a',
    before: 'OFF',
    after: 'ON',
    by: otherId,
  }),
  ChannelActionReverted: written('["ChannelActionReverted",1,"PIN","a",3]', {
    type: 'ChannelActionReverted',
    kind: 'PIN',
    targetId: 'a',
    undoes: 3,
  }),
  ChannelRevertRequested: written(`["ChannelRevertRequested",1,"r","${otherId}",9,null]`, {
    type: 'ChannelRevertRequested',
    revertId: 'r',
    managerId: otherId,
    since: 9,
  }),
  ChannelRevertAdvanced: written(
    '["ChannelRevertAdvanced",1,"r",2,{"kind":"PIN","targetId":"a"},[{"kind":"PIN","outcome":"REVERTED","count":1}]]',
    {
      type: 'ChannelRevertAdvanced',
      revertId: 'r',
      batches: 2,
      cursor: { kind: 'PIN', targetId: 'a' },
      results: [{ kind: 'PIN', outcome: 'REVERTED', count: 1 }],
    },
  ),
  ChannelLinkCreated: written(`["ChannelLinkCreated",1,"abc",9,"${otherId}"]`, {
    type: 'ChannelLinkCreated',
    code: 'abc',
    expiresAt: 9,
    by: otherId,
  }),
  ChannelLinkUsed: written(`["ChannelLinkUsed",1,"abc","${otherId}",null,true]`, {
    type: 'ChannelLinkUsed',
    code: 'abc',
    userId: otherId,
    admits: true,
  }),
  ChannelLinkEnded: written('["ChannelLinkEnded",1,"abc"]', { type: 'ChannelLinkEnded', code: 'abc' }),
  DefaultChannelsSet: written('["DefaultChannelsSet",1,["club"]]', { type: 'DefaultChannelsSet', channelIds: ['club' as never] }),
  InviterRecorded: written(`["InviterRecorded",1,"${otherId}"]`, { type: 'InviterRecorded', inviterId: otherId }),
  AnnouncementSaved: written(`["AnnouncementSaved",1,"a1","${otherId}",2,"Hi",9]`, {
    type: 'AnnouncementSaved',
    announcementId: 'a1' as never,
    by: otherId,
    revision: 2,
    text: 'Hi',
    endsAt: 9,
  }),
  AnnouncementRemoved: written(`["AnnouncementRemoved",1,"a1","${otherId}"]`, {
    type: 'AnnouncementRemoved',
    announcementId: 'a1' as never,
    by: otherId,
  }),
  AnnouncementDismissed: written('["AnnouncementDismissed",1,"a1"]', { type: 'AnnouncementDismissed', announcementId: 'a1' as never }),
  InvitationUsed: written(`["InvitationUsed",1,"ba78",["${otherId}"]]`, {
    type: 'InvitationUsed',
    invitationId: 'ba78',
    userIds: [otherId],
  }),
  InvitationEnded: written('["InvitationEnded",1,"ba78"]', { type: 'InvitationEnded', invitationId: 'ba78' }),
  AppAuthorized: written('["AppAuthorized",1,"106955278584600341","0f","Perch",null,["perch://"],["read"]]', {
    type: 'AppAuthorized',
    appId: '106955278584600341',
    secretHash: '0f',
    name: 'Perch',
    website: null,
    redirectUris: ['perch://'],
    scopes: ['read'],
  }),
  AdmissionRecorded: written(`["AdmissionRecorded",1,"INVITATION_CREATED","${otherId}",30,9]`, {
    type: 'AdmissionRecorded',
    kind: 'INVITATION_CREATED',
    by: otherId,
    count: 30,
    until: 9,
  }),
  ResetLinkGiven: written(`["ResetLinkGiven",1,"${otherId}"]`, { type: 'ResetLinkGiven', by: otherId }),
  ReportPurged: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ReportPurged",1,"019a8c5e-2222-7222-8222-222222222222"]]]`,
    recordedOf({ type: 'ReportPurged', reportId }),
  ],
  ReportClosed: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ReportClosed",1,"019a8c5e-2222-7222-8222-222222222222"]]]`,
    recordedOf({ type: 'ReportClosed', reportId }),
  ],
  ProfileChanged: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ProfileChanged",1,null,"Grüße\\n👩‍👩‍👧"]]]`,
    recordedOf({ type: 'ProfileChanged', bio: 'Grüße\n👩‍👩‍👧' }),
  ],
  PasswordChanged: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["PasswordChanged",1,"$argon2id$new"]]]`,
    recordedOf({ type: 'PasswordChanged', passwordHash: '$argon2id$new' }),
  ],
  RecoveryCodeMade: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["RecoveryCodeMade",1,"hash"]]]`,
    recordedOf({ type: 'RecoveryCodeMade', codeHash: 'hash' }),
  ],
  RecoveryCodeUsed: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["RecoveryCodeUsed",1]]]`,
    recordedOf({ type: 'RecoveryCodeUsed' }),
  ],
  PasskeyAdded: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["PasskeyAdded",1,"hash","id","key","example.org","Phone"]]]`,
    recordedOf({ type: 'PasskeyAdded', keyId: 'hash', credentialId: 'id', publicKey: 'key', domain: 'example.org', name: 'Phone' }),
  ],
  PasskeyRemoved: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["PasskeyRemoved",1,"hash"]]]`,
    recordedOf({ type: 'PasskeyRemoved', keyId: 'hash' }),
  ],
  IdentityLinked: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["IdentityLinked",1,"hash"]]]`,
    recordedOf({ type: 'IdentityLinked', identity: 'hash' }),
  ],
  ExternalIdLinked: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["ExternalIdLinked",1,"u_aB1"]]]`,
    recordedOf({ type: 'ExternalIdLinked', externalId: 'u_aB1' }),
  ],
  IdentityUnlinked: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["IdentityUnlinked",1]]]`,
    recordedOf({ type: 'IdentityUnlinked' }),
  ],
  OriginRecorded: written('["OriginRecorded",1,"hash"]', { type: 'OriginRecorded', digest: 'hash' }),
  HandleClaimed: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["HandleClaimed",1,"${otherId}",0,1]]]`,
    recordedOf({ type: 'HandleClaimed', userId: otherId, version: 0, number: 1 }),
  ],
  HandleClaimsVoided: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["HandleClaimsVoided",1,1]]]`,
    recordedOf({ type: 'HandleClaimsVoided', version: 1 }),
  ],
  HandleChanged: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["HandleChanged",1,1,"anna","${otherId}","ann","${otherId}",true,"command-line"]]]`,
    recordedOf({
      type: 'HandleChanged',
      version: 1,
      handle: 'anna' as AccountKey,
      nameId: otherId,
      former: 'ann' as AccountKey,
      formerId: otherId,
      keepsAddress: true,
      by: 'command-line',
    }),
  ],
  HandleForgotten: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["HandleForgotten",1,"${otherId}"]]]`,
    recordedOf({ type: 'HandleForgotten', nameId: otherId }),
  ],
  HandleChangesSet: [
    `[1,"handle-changes",3,8,1763700000123,null,[["HandleChangesSet",1,false]]]`,
    { ...recordedOf({ type: 'HandleChangesSet', allowed: false }), stream: 'handle-changes' as StreamName },
  ],
  SessionEnded: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["SessionEnded",1,"hash"]]]`,
    recordedOf({ type: 'SessionEnded', sessionId: 'hash' }),
  ],
  SessionsEnded: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["SessionsEnded",1]]]`,
    recordedOf({ type: 'SessionsEnded' }),
  ],
  AccountSuspended: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["AccountSuspended",1]]]`,
    recordedOf({ type: 'AccountSuspended' }),
  ],
  AccountRestored: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["AccountRestored",1]]]`,
    recordedOf({ type: 'AccountRestored' }),
  ],
  AccountDeleted: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["AccountDeleted",1]]]`,
    recordedOf({ type: 'AccountDeleted' }),
  ],
  UserFollowed: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["UserFollowed",1,"9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21"]]]`,
    recordedOf({ type: 'UserFollowed', followeeId: otherId }),
  ],
  AccountLocked: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["AccountLocked",1]]]`,
    recordedOf({ type: 'AccountLocked' }),
  ],
  AccountUnlocked: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["AccountUnlocked",1]]]`,
    recordedOf({ type: 'AccountUnlocked' }),
  ],
  FollowerAccepted: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["FollowerAccepted",1,"9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21"]]]`,
    recordedOf({ type: 'FollowerAccepted', followerId: otherId }),
  ],
  FollowerRemoved: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["FollowerRemoved",1,"9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21"]]]`,
    recordedOf({ type: 'FollowerRemoved', followerId: otherId }),
  ],
  UserUnfollowed: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["UserUnfollowed",1,"9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21"]]]`,
    recordedOf({ type: 'UserUnfollowed', followeeId: otherId }),
  ],
  PostCreated: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["PostCreated",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab","Grüße \\"日本\\" 👩‍👩‍👧\\n\\u0000"]]]`,
    recordedOf({ type: 'PostCreated', postId, text: 'Grüße "日本" 👩‍👩‍👧\n\u0000' }),
  ],
  'a reply': [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["PostCreated",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab","yes","019a8c5e-0000-7000-8000-00000000abcd","9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21"]]]`,
    recordedOf({ type: 'PostCreated', postId, text: 'yes', inReplyTo: { postId: parentId, authorId: otherId } }),
  ],
  PostDeleted: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["PostDeleted",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab"]]]`,
    recordedOf({ type: 'PostDeleted', postId }),
  ],
  EventErased: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["EventErased",1,"PostLiked"]]]`,
    recordedOf({ type: 'EventErased', erasedType: 'PostLiked' }),
  ],
  CommandNoted: [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,null,[["CommandNoted",1]]]`,
    recordedOf({ type: 'CommandNoted' }),
  ],
  EmailDigestsChosen: written('["EmailDigestsChosen",1,true]', { type: 'EmailDigestsChosen', enabled: true }),
  OperatorsChanged: written(`["OperatorsChanged",1,["${otherId}"]]`, { type: 'OperatorsChanged', operatorIds: [otherId] }),
  SiteCoverChanged: written('["SiteCoverChanged",1,null]', { type: 'SiteCoverChanged', cover: null }),
  SiteAccentChanged: written('["SiteAccentChanged",1,"#b4552b"]', { type: 'SiteAccentChanged', color: '#b4552b' }),
  SiteLogoChanged: written('["SiteLogoChanged",1,null]', { type: 'SiteLogoChanged', logo: null }),
  SiteDescribed: [
    `[1,"site",3,8,1763700000123,null,[["SiteDescribed",1,"9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21","Be kind","7b","A class","Room 4","None","de"]]]`,
    recordedOf(
      {
        type: 'SiteDescribed',
        by: '9b2f7c11-0d44-5a6b-9c0e-6a1f4e7d8c21' as UserId,
        rules: ['Be kind'],
        name: '7b',
        description: 'A class',
        contact: 'Room 4',
        privacy: 'None',
        language: 'de',
      },
      { stream: 'site' as StreamName },
    ),
  ],
  RunStarted: [
    `[1,"runs",3,8,1763700000123,null,[["RunStarted",1,"019a8c5e-1111-7111-8111-111111111111","demo"]]]`,
    recordedOf({ type: 'RunStarted', runId, label: 'demo' }, { stream: 'runs' as StreamName }),
  ],
  RunEnded: [
    `[1,"runs",3,8,1763700000123,null,[["RunEnded",1,"019a8c5e-1111-7111-8111-111111111111",1763699999000]]]`,
    recordedOf({ type: 'RunEnded', runId, endedAt: 1_763_699_999_000 }, { stream: 'runs' as StreamName }),
  ],
  'several, with metadata': [
    `[1,"user-5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10",3,8,1763700000123,["c-1","abc"],[["CommandNoted",1],["PostDeleted",1,"019a8c5e-7b1a-7c3d-8e4f-0123456789ab"]]]`,
    recordedOf(
      { type: 'CommandNoted' },
      {
        events: [{ type: 'CommandNoted' }, { type: 'PostDeleted', postId }],
        metadata: { commandId: 'c-1' as CommandId, fingerprint: 'abc' },
      },
    ),
  ],
};

const reportedChannelId = '9b2f7c11-0d44-8a6b-9c0e-6a1f4e7d8c21' as typeof otherId;

test.each<[json: string, event: DomainEvent]>([
  ['["PasswordChanged",2,"$argon2id$new",true]', { type: 'PasswordChanged', passwordHash: '$argon2id$new', byOperator: true }],
  [
    '["PasswordChanged",2,"$argon2id$new","47DEQpj8HBSa-_TImW-5JCeuQeRkm5NMpJWZG3hSuFU"]',
    { type: 'PasswordChanged', passwordHash: '$argon2id$new', keptSession: '47DEQpj8HBSa-_TImW-5JCeuQeRkm5NMpJWZG3hSuFU' },
  ],
  [`["PostDeleted",2,"${postId}",true]`, { type: 'PostDeleted', postId, byOperator: true }],
  ['["AccountDeleted",1,true]', { type: 'AccountDeleted', byOperator: true }],
  [
    `["ReportMade",3,"${reportId}","${reportedChannelId}",null,"spam"]`,
    { type: 'ReportMade', reportId, userId: reportedChannelId, reason: 'spam' },
  ],
  [
    `["ReportMade",3,"${reportId}","${reportedChannelId}",null,"spam","${otherId}"]`,
    { type: 'ReportMade', reportId, userId: reportedChannelId, reason: 'spam', invitedBy: otherId },
  ],
  [`["ReportClosed",2,"${reportId}",true]`, { type: 'ReportClosed', reportId, ofChannel: true }],
  [`["AppealMade",2,"${decisionId}","Why","${otherId}"]`, { type: 'AppealMade', decisionId, words: 'Why', by: otherId }],
  [
    `["ModerationDecided",3,"${decisionId}","${otherId}",null,["REPLACE_MANAGERS"],"","",null,[],{"managerId":"${otherId}"}]`,
    {
      type: 'ModerationDecided',
      decisionId,
      by: otherId,
      postId: null,
      measures: ['REPLACE_MANAGERS'],
      rule: '',
      words: '',
      until: null,
      reportIds: [],
      channel: { managerId: otherId },
    },
  ],
  [
    `["ChannelRevertRequested",2,"r","${otherId}",9,null,true]`,
    { type: 'ChannelRevertRequested', revertId: 'r', managerId: otherId, since: 9, keepsAdmissions: true },
  ],
  [
    '["OutboundBlocked",2,{"location":"/data","logId":"l","lastCommit":7,"wasRunning":true}]',
    { type: 'OutboundBlocked', original: { location: '/data', logId: 'l', lastCommit: 7, wasRunning: true } },
  ],
  [`["ChannelLinkEnded",2,"abc","${otherId}"]`, { type: 'ChannelLinkEnded', code: 'abc', revokedBy: otherId }],
  [`["ChannelLinkCreated",2,"abc",9,"${otherId}",5]`, { type: 'ChannelLinkCreated', code: 'abc', expiresAt: 9, by: otherId, uses: 5 }],
  [
    `["ChannelAdmissionRequested",2,"${reportedChannelId}","${otherId}","abc"]`,
    { type: 'ChannelAdmissionRequested', channelId: reportedChannelId, inviterId: otherId, linkCode: 'abc' },
  ],
  [`["ChannelModerated",1,"${otherId}"]`, { type: 'ChannelModerated', by: otherId }],
  [`["ChannelPostRemoved",1,"${postId}","${otherId}"]`, { type: 'ChannelPostRemoved', postId, by: otherId }],
  [`["PostDeleted",3,"${postId}",true,true]`, { type: 'PostDeleted', postId, byOperator: true, restorable: true }],
])('stores who made a change: %s', (row, event) => {
  const json = `[1,"${stream}",3,8,${time},null,[${row}]]`;
  expect(encodeCommit(recordedOf(event), eventTypes).toString()).toBe(json);
  expect(decodeCommit(Buffer.from(json), 9, eventTypes)).toEqual(recordedOf(event));
});

test.each<[json: string, event: DomainEvent]>([
  [
    `["PostCreated",8,"${postId}","Hi",null,null,{"poll":{"options":["a","b"],"endsAt":9,"changeable":true}}]`,
    { type: 'PostCreated', postId, text: 'Hi', details: { poll: { options: ['a', 'b'], endsAt: 9, changeable: true } } },
  ],
  [`["PollEnded",2,"${postId}",9]`, { type: 'PollEnded', postId, closedAt: 9 }],
  [`["PostCreated",7,"${postId}","Hi",null,null,{"editedAt":9}]`, { type: 'PostCreated', postId, text: 'Hi', details: { editedAt: 9 } }],
  [
    `["PostEdited",5,"${postId}",1,"Hi",null,null,{"editedAt":9},true]`,
    { type: 'PostEdited', postId, number: 1, text: 'Hi', history: { editedAt: 9 }, isCorrection: true },
  ],
  [
    `["PostReposted",2,"${postId}","${otherId}",9,true]`,
    { type: 'PostReposted', postId, authorId: otherId, originalTime: 9, history: true },
  ],
  [
    `["PostCreated",6,"${postId}","hi",null,null,{"externalId":"7"}]`,
    { type: 'PostCreated', postId, text: 'hi', details: { externalId: '7' } },
  ],
  [
    `["PostEdited",4,"${postId}",1,"hi",null,null,{},true]`,
    { type: 'PostEdited', postId, number: 1, text: 'hi', history: {}, isCorrection: true },
  ],
  [
    `["RecordCreated",3,"${postId}","kudos","k",null,null,null,9]`,
    { type: 'RecordCreated', recordId: postId as never, collection: 'kudos', key: 'k', originalTime: 9 },
  ],
  [`["UserFollowed",2,"${otherId}",9]`, { type: 'UserFollowed', followeeId: otherId, originalTime: 9 }],
  [`["PostLiked",2,"${postId}","${otherId}",9]`, { type: 'PostLiked', postId, authorId: otherId, originalTime: 9 }],
  [`["PostLiked",4,"${postId}","${otherId}",null,null,"👍"]`, { type: 'PostLiked', postId, authorId: otherId, emoji: '👍' }],
  [
    `["PostCreated",5,"${postId}","hi",null,null,{"migratedId":"7"}]`,
    { type: 'PostCreated', postId, text: 'hi', details: { migratedId: '7' } },
  ],
  [
    `["MessageSent",3,"${postId}",["${otherId}"],"",{"change":{"kind":"remove","userId":"${otherId}"}}]`,
    { type: 'MessageSent', messageId: postId as never, to: [otherId], text: '', change: { kind: 'remove', userId: otherId } },
  ],
  ['["TagFollowed",2,"book:7"]', { type: 'TagFollowed', tag: 'book:7' }],
  ['["TagFollowed",2,"*"]', { type: 'TagFollowed', tag: '*' }],
  [
    `["InvitationCreated",3,"ba78","abc","",1,8,9,"${otherId}","MEMBER",0,["club"]]`,
    {
      type: 'InvitationCreated',
      invitationId: 'ba78',
      code: 'abc',
      note: '',
      uses: 1,
      createdAt: 8,
      expiresAt: 9,
      issuer: { id: otherId, role: 'MEMBER', term: 0 },
      channelIds: ['club' as never],
    },
  ],
  [
    `["InvitationCreated",2,"ba78","abc","",1,8,9,"${otherId}","MEMBER",0]`,
    {
      type: 'InvitationCreated',
      invitationId: 'ba78',
      code: 'abc',
      note: '',
      uses: 1,
      createdAt: 8,
      expiresAt: 9,
      issuer: { id: otherId, role: 'MEMBER', term: 0 },
    },
  ],
  [`["ChannelInvitationSent",2,"${otherId}","MANAGER",null]`, { type: 'ChannelInvitationSent', userId: otherId, admitsAs: 'MANAGER' }],
  [`["ChannelInvitationSent",2,"${otherId}",null,"${otherId}"]`, { type: 'ChannelInvitationSent', userId: otherId, by: otherId }],
  ['["EmailDigestsChosen",2,true,true]', { type: 'EmailDigestsChosen', enabled: true, includesChannels: true }],
  ['["TagUnfollowed",2,"book:7"]', { type: 'TagUnfollowed', tag: 'book:7' }],
  ['["ProfileChanged",4,null,null,{},{"data":"{}"}]', { type: 'ProfileChanged', data: '{}' }],
  [
    `["RecordCreated",2,"id","kudos","key",null,null,{"userId":"${otherId}","subject":"ab"}]`,
    { type: 'RecordCreated', recordId: 'id' as never, collection: 'kudos', key: 'key', notifies: { userId: otherId, subject: 'ab' } },
  ],
])("stores a product's additions in a new version: %s", (row, event) => {
  const [json, commit] = written(row, event);
  expect(encodeCommit(commit, eventTypes).toString()).toBe(json);
  expect(decodeCommit(Buffer.from(json), 9, eventTypes)).toEqual(commit);
});

describe.each([
  [`{"visibility":"channel","channel":{"id":"${channelId}"}}`, { visibility: 'channel', channel: { id: channelId } }],
  [
    `{"visibility":"channel","channel":{"id":"${channelId}","open":true}}`,
    { visibility: 'channel', channel: { id: channelId, open: true } },
  ],
  ['{"topics":["book:7"]}', { topics: ['book:7'] }],
] as const)('a post with the details %s', (stored, details) => {
  it.each<[json: string, event: DomainEvent]>([
    [`["PostCreated",5,"${postId}","hi",null,null,${stored}]`, { type: 'PostCreated', postId, text: 'hi', details }],
    [`["PostEdited",3,"${postId}",2,"so",${stored},null]`, { type: 'PostEdited', postId, number: 2, text: 'so', details }],
    [`["PostScheduled",2,"id",2,9,"hi","${postId}",${stored},null]`, { ...version1.PostScheduled[1].events[0], details } as DomainEvent],
  ])('is stored in a new version: %s', (row, event) => {
    const [json, commit] = written(row, event);
    expect(encodeCommit(commit, eventTypes).toString()).toBe(json);
    expect(decodeCommit(Buffer.from(json), 9, eventTypes)).toEqual(commit);
  });
});

describe('version 1 fixtures', () => {
  it.each(Object.entries(version1))('decodes %s', (_, [json, commit]) => {
    expect(decodeCommit(Buffer.from(json), commit.commit, eventTypes)).toEqual(commit);
  });

  // Exclude a fixture here if its event is now encoded with a later schema version.
  it.each(Object.entries(version1))('encodes %s to the same bytes', (_, [json, commit]) => {
    expect(encodeCommit(commit, eventTypes).toString()).toBe(json);
  });
});

describe('the codec', () => {
  it('can reserve space before the JSON', () => {
    const [json, commit] = version1.PostDeleted;
    expect(encodeCommit(commit, eventTypes, 16).subarray(16).toString()).toBe(json);
  });

  it('round-trips any commit', async () => {
    await fc.assert(
      fc.property(commits(), (commit) => {
        expect(decodeCommit(encodeCommit(commit, eventTypes), commit.commit, eventTypes)).toEqual(commit);
      }),
    );
  });

  it('rejects a truncated commit', async () => {
    await fc.assert(
      fc.property(commits(), fc.double({ min: 0, max: 0.999, noNaN: true }), (commit, part) => {
        const bytes = encodeCommit(commit, eventTypes);
        expect(() => decodeCommit(bytes.subarray(0, Math.floor(bytes.length * part)), commit.commit, eventTypes)).toThrow(LogCorrupt);
      }),
    );
  });

  const [good] = version1.PostDeleted;
  it.each([
    ['is not JSON', 'secret words'],
    ['is not an array', '{"a":1}'],
    ['has envelope version 2', good.replace('[1,', '[2,')],
    ['has an envelope of the wrong length', good.replace(/\]$/, ',1]')],
    ['has no stream name', good.replace(`"${stream}"`, '7')],
    ['has no first version', good.replace(',3,8,', ',-1,8,')],
    ['has a predecessor that does not precede it', good.replace(',3,8,', ',3,9,')],
    ['has a first version that is inconsistent with its predecessor', good.replace(',3,8,', ',3,null,')],
    ['has a first version that is inconsistent with its predecessor', good.replace(',3,8,', ',0,8,')],
    ['has no time', good.replace(String(time), '"noon"')],
    ['has metadata of an unknown shape', good.replace(',null,[[', ',["id"],[[')],
    ['has metadata of an unknown shape', good.replace(',null,[[', ',"ab",[[')],
    ['has metadata of an unknown shape', good.replace(',null,[[', ',[7,"print"],[[')],
    ['has metadata of an unknown shape', good.replace(',null,[[', ',["id",7],[[')],
    ['has no events', good.replace(/\[\[.*/, '[]]')],
    [
      'has no events',
      good.replace(/\[\[.*/, `[${Array.from({ length: limits.eventsPerCommitMax + 1 }, () => '["CommandNoted",1]').join()}]]`),
    ],
    ['event 0 is not an array', good.replace(/\[\[.*/, '["PostDeleted"]]')],
    ['event 0 has a type that this version of Starling does not know', good.replace('PostDeleted', 'PostPainted')],
    ['event 0 has a type that this version of Starling does not know', good.replace('PostDeleted', 'constructor')],
    ['event 0 (PostDeleted) has a schema version that this version', good.replace('"PostDeleted",1', '"PostDeleted",99')],
    ['event 0 (PostDeleted) has schema version 0, for which there is no upcaster', good.replace('"PostDeleted",1', '"PostDeleted",0')],
    ['event 0 (PostDeleted) has fields of the wrong shape', good.replace(`"${postId}"`, 'null')],
    ['event 0 (PostDeleted) has fields of the wrong shape', good.replace(`"${postId}"`, `"${postId}","more"`)],
  ])('reports that commit 9 %s', (what, json) => {
    const decode = () => decodeCommit(Buffer.from(json), 9, eventTypes);
    expect(decode).toThrow(LogCorrupt);
    expect(decode).toThrow(`commit 9: ${what}`);
  });

  it.each(Object.entries(version1))('rejects %s with an extra, missing or wrongly typed field', (_, [json]) => {
    const [row, ...others] = JSON.parse(json)[6] as [unknown[], ...unknown[]];
    const fields = row.slice(2);
    const mutations = [
      [...row, 'more'],
      ...fields.map((field, at) => row.with(at + 2, Array.isArray(field) ? 0 : [])),
      ...fields.map((_field, at) => row.toSpliced(at + 2, 1)),
    ];
    for (const each of mutations) {
      const whole = (JSON.parse(json) as unknown[]).with(6, [each, ...others]);
      expect(() => decodeCommit(Buffer.from(JSON.stringify(whole)), 9, eventTypes)).toThrow('has fields of the wrong shape');
    }
  });

  it('does not leak event content in its errors', () => {
    const cut = version1.PostCreated[0].slice(0, -3);
    expect(() => decodeCommit(Buffer.from(cut), 9, eventTypes)).toThrow(/^commit 9: is not JSON$/);
    const wrong = version1.UserRegistered[0].replace('"ada_l"', '7');
    expect(() => decodeCommit(Buffer.from(wrong), 9, eventTypes)).toThrow(
      /^commit 9: event 0 \(UserRegistered\) has fields of the wrong shape$/,
    );
  });

  it('decodes an old schema version through its chain of upcasters', () => {
    // A fictional version 0, with the text before the id.
    const old = version1.PostCreated[0].replace(/\["PostCreated".*?\]\]/, `["PostCreated",0,"from long ago","${postId}"]]`);
    const upcasters = { ...eventTypes.PostCreated.upcasters, 0: ([text, id]: readonly unknown[]) => [id, text] };
    const decoded = decodeCommit(Buffer.from(old), 9, { ...eventTypes, PostCreated: { ...eventTypes.PostCreated, upcasters } });
    expect(decoded.events).toEqual([{ type: 'PostCreated', postId, text: 'from long ago' }]);
    expect(() => decodeCommit(Buffer.from(old), 9, eventTypes)).toThrow('no upcaster');
  });

  it.each(Object.entries(eventTypes))('has an upcaster for every earlier version of %s', (_, { version, upcasters = {} }) => {
    for (let older = 1; older < version; older += 1) expect(upcasters).toHaveProperty(String(older));
  });

  it('declares the personal fields of each event', () => {
    const personal = Object.fromEntries(Object.entries(eventTypes).map(([type, { personal: fields }]) => [type, fields]));
    expect(personal).toEqual({
      ExternalIdLinked: ['externalId'],
      ProfileChanged: ['name', 'bio', 'avatar', 'header', 'fields', 'data'],
      ReportMade: ['reason'],
      RateLimitExemptionSet: [],
      ModerationDecided: ['words'],
      MeasuresEnded: [],
      AccountLimited: [],
      AccountUnlimited: [],
      NoteMade: ['words'],
      AppealMade: ['words'],
      AppealAnswered: ['words'],
      RoleGiven: [],
      RoleTaken: [],
      ResetLinkGiven: [],
      AdmissionRecorded: [],
      EmailAddressSet: ['address'],
      EmailAddressRemoved: [],
      InvitationCreated: ['code', 'note'],
      InvitationUsed: ['userIds'],
      InviterRecorded: [],
      ChannelAdmissionRequested: [],
      ChannelOwnerChanged: [],
      ChannelNotifyDefaultSet: [],
      ChannelActionLogged: [],
      ChannelActionReverted: [],
      ChannelRevertRequested: [],
      ChannelRevertAdvanced: [],
      ChannelLinkCreated: [],
      ChannelLinkUsed: [],
      ChannelLinkEnded: [],
      DefaultChannelsSet: [],
      AnnouncementSaved: ['text'],
      AnnouncementRemoved: [],
      AnnouncementDismissed: [],
      InvitationEnded: [],
      AppAuthorized: [],
      ReportClosed: [],
      PasswordChanged: ['passwordHash'],
      HandleClaimed: [],
      HandleClaimsVoided: [],
      HandleChanged: ['handle', 'former'],
      HandleForgotten: [],
      HandleChangesSet: [],
      SessionEnded: [],
      OriginRecorded: [],
      SessionsEnded: [],
      RecoveryCodeMade: ['codeHash'],
      RecoveryCodeUsed: [],
      PasskeyAdded: ['credentialId', 'publicKey', 'name'],
      PasskeyRemoved: [],
      IdentityLinked: ['identity'],
      IdentityUnlinked: [],
      AccountSuspended: [],
      AccountRestored: [],
      AccountDeleted: [],
      UserRegistered: ['name', 'passwordHash'],
      UserFollowed: [],
      AccountLocked: [],
      AccountUnlocked: [],
      FollowerAccepted: [],
      FollowerRemoved: [],
      UserUnfollowed: [],
      UserBlocked: [],
      UserUnblocked: [],
      UserMuted: [],
      UserUnmuted: [],
      MuteTimed: [],
      WordMuted: ['word'],
      WordUnmuted: ['word'],
      FilterSaved: ['title'],
      FilterDeleted: [],
      FilterKeywordRemoved: [],
      FilterKeywordSaved: ['keyword'],
      DefaultSensitivityChosen: [],
      DefaultLanguageChosen: ['language'],
      ConversationAccepted: [],
      GroupRejoinAllowed: [],
      GroupRejoinForbidden: [],
      ConversationMuted: [],
      ConversationUnmuted: [],
      ConversationArchived: [],
      ConversationUnarchived: [],
      TrackerLaunched: ['track'],
      TrackerStopped: [],
      UpgradeExemptionSet: [],
      DefaultVisibilityChosen: [],
      ErasureScheduled: [],
      ErasureStarted: [],
      ErasureFailed: [],
      ErasureCompleted: [],
      WebhookCheckpointed: [],
      RegistrationModeChanged: [],
      RequiredExtensionChanged: [],
      OutboundBlocked: [],
      RemoteActorChanged: ['digest', 'actor'],
      RemoteActorSuspended: [],
      InteractionPolicyChanged: [],
      InteractionApproved: [],
      ReplyDetached: [],
      QuoteHeld: [],
      QuoteApproved: [],
      PollOpened: [],
      PollRemoved: [],
      DomainRuleSet: [],
      DomainRuleRemoved: [],
      PostExpired: [],
      AllowListEnabled: [],
      AllowListDisabled: [],
      DomainMeasureApplied: [],
      VoteReplaced: [],
      ReportForwarded: [],
      ServerKeyCreated: [],
      MembersOnlyEnabled: [],
      MembersOnlyDisabled: [],
      OutboundAllowed: [],
      SiteCreated: [],
      SettingRemembered: [],
      SiteMovedAway: [],
      SiteRewound: [],
      SiteResumed: [],
      RetractionsDelivered: [],
      LinkPreviewAttached: ['preview'],
      LinkPreviewRemoved: [],
      TrendModerated: ['name'],
      LinkPreviewsSet: [],
      PrivacyChosen: [],
      PostCreated: ['text', 'details'],
      PostDeleted: [],
      PostLiked: [],
      PostUnliked: [],
      ReactionEmojisSet: [],
      PostReposted: [],
      RepostUndone: [],
      AnswerRuleChanged: [],
      AnswerHidden: [],
      AnswerUnhidden: [],
      ThreadLeft: [],
      ThreadRejoined: [],
      ThreadFollowed: [],
      ThreadUnfollowed: [],
      ThreadLocked: [],
      ThreadUnlocked: [],
      PostEdited: ['text', 'details', 'formerHandles'],
      QuoteRevoked: [],
      FollowOptionChosen: [],
      QuotePolicyChanged: [],
      DefaultQuotePolicyChosen: [],
      NotificationSenderAccepted: [],
      PollVoted: ['choices'],
      PollEnded: [],
      PostBookmarked: [],
      DomainBlocked: [],
      DomainUnblocked: [],
      ReportPurged: [],
      TagFollowed: ['tag'],
      TagUnfollowed: ['tag'],
      ListCreated: ['title'],
      ListRenamed: ['title'],
      ListReplyPolicyChanged: [],
      ListDeleted: [],
      ListMemberAdded: [],
      ListMemberRemoved: [],
      BookmarkRemoved: [],
      PostScheduled: ['text', 'parentId', 'details'],
      ScheduledPostCanceled: [],
      ScheduledPostPublished: [],
      ScheduledPostFailed: ['ruleMessage'],
      PrivateNoteSaved: ['text'],
      PrivateNoteCleared: [],
      AliasAdded: ['handle', 'uri'],
      AliasRemoved: [],
      JoinDateSet: [],
      RowMigrated: [],
      DeletedReplyLinked: [],
      PostNarrowed: [],
      MigrationHoldsChanged: [],
      DeletionDeferred: [],
      DeletionCanceled: [],
      MediaPerPostSet: [],
      PostLengthSet: [],
      SmallCommunitySet: [],
      ChannelCreated: [],
      ChannelRulesChanged: [],
      ChannelInvitationSent: [],
      ChannelInvitationAnswered: [],
      ChannelRequestAnswered: [],
      ChannelManagerAdded: [],
      ChannelManagerRemoved: [],
      ChannelModerated: [],
      ChannelPostRemoved: ['reason'],
      PostRemoved: ['reason'],
      PostRestored: [],
      PostPurged: [],
      PostRemovalExtended: [],
      ChannelCreatorsSet: [],
      AccountMoved: [],
      AccountMoveCanceled: [],
      RecordCreated: ['key', 'data'],
      RecordDeleted: ['key'],
      PostPinned: [],
      PostUnpinned: [],
      CommandNoted: [],
      EventErased: [],
      MessageSent: ['text', 'media', 'contentWarning', 'remote'],
      MessageLiked: [],
      MessageUnliked: [],
      MessageDeleted: [],
      EmailDigestsChosen: [],
      OperatorsChanged: [],
      SiteLogoChanged: [],
      SiteCoverChanged: [],
      SiteAccentChanged: [],
      SiteDescribed: ['description', 'contact', 'privacy'],
      RunStarted: [],
      RunEnded: [],
    });
  });
});

function commits(): fc.Arbitrary<RecordedCommit> {
  const id = fc.uuid() as unknown as fc.Arbitrary<never>;
  // 'binary' generates characters from the whole Unicode range.
  const text = fc.string({ unit: 'binary' });
  const typed = <T extends EventType>(type: T) => ({ type: fc.constant(type) });
  const event = fc.oneof(
    fc.record({ ...typed('UserRegistered'), handle: id, name: text, passwordHash: text }),
    fc.record({ ...typed('UserFollowed'), followeeId: id }),
    fc.record({ ...typed('UserUnfollowed'), followeeId: id }),
    fc.record(
      { ...typed('PostCreated'), postId: id, text, inReplyTo: fc.record({ postId: id, authorId: id }) },
      { requiredKeys: ['type', 'postId', 'text'] },
    ),
    fc.record({ ...typed('PostDeleted'), postId: id }),
    fc.record(typed('CommandNoted')),
    fc.record({ ...typed('RunStarted'), runId: id, label: text }),
    fc.record({ ...typed('RunEnded'), runId: id, endedAt: fc.nat() }),
  );
  const base = {
    commit: fc.constant(1_000_000),
    stream: fc.string({ minLength: 1 }) as unknown as fc.Arbitrary<StreamName>,
    time: fc.integer({ min: 0, max: Number.MAX_SAFE_INTEGER }),
    events: fc.array(event, { minLength: 1, maxLength: 5 }) as unknown as fc.Arbitrary<RecordedCommit['events']>,
    metadata: fc.record({ commandId: text as unknown as fc.Arbitrary<CommandId>, fingerprint: text }),
  };
  const requiredKeys = ['commit', 'stream', 'time', 'events', 'firstVersion', 'predecessor'] as const;
  return fc.oneof(
    fc.record({ ...base, firstVersion: fc.constant(0), predecessor: fc.constant(null) }, { requiredKeys: [...requiredKeys] }),
    fc.record(
      { ...base, firstVersion: fc.integer({ min: 1, max: 1_000_000 }), predecessor: fc.integer({ min: 1, max: 999_999 }) },
      { requiredKeys: [...requiredKeys] },
    ),
  );
}
