// One line registers a feature. The order does not matter.

export { aboutFeature } from './instance/about/feature.ts';
export { damageFeature } from './instance/damage/feature.ts';
export { deliveryFeature } from './instance/delivery/feature.ts';
export { erasureFeature } from './instance/erasure/feature.ts';
export { continuousBackupFeature } from './instance/continuous-backup/feature.ts';
export { healthFeature } from './instance/health/feature.ts';
export { mailFeature } from './instance/mail/feature.ts';
export { mediaFeature } from './instance/media/feature.ts';
export { membersOnlyFeature } from './instance/members-only/feature.ts';
export { outboundFeature } from './instance/outbound/feature.ts';
export { rateLimitsFeature } from './instance/rate-limits/feature.ts';
export { rewindsFeature } from './instance/rewinds/feature.ts';
export { smallCommunityFeature } from './instance/small-community/feature.ts';

export { accountsFeature } from './identity/accounts/feature.ts';
export { emailFeature } from './identity/email/feature.ts';
export { externalUsersFeature } from './identity/external-users/feature.ts';
export { oauthFeature } from './identity/oauth/feature.ts';
export { oidcFeature } from './identity/oidc/feature.ts';
export { passkeysFeature } from './identity/passkeys/feature.ts';
export { passwordResetFeature } from './identity/password-reset/feature.ts';
export { postingDefaultsFeature } from './identity/posting-defaults/feature.ts';
export { privacyFeature } from './identity/privacy/feature.ts';
export { registrationFeature } from './identity/registration/feature.ts';
export { rolesFeature } from './identity/roles/feature.ts';
export { setupFeature } from './identity/setup/feature.ts';

export { blocksFeature } from './graph/blocks/feature.ts';
export { domainBlocksFeature } from './graph/domain-blocks/feature.ts';
export { filtersFeature } from './graph/filters/feature.ts';
export { followOptionsFeature } from './graph/follow-options/feature.ts';
export { followRequestsFeature } from './graph/follow-requests/feature.ts';
export { followedTagsFeature } from './graph/followed-tags/feature.ts';
export { followsFeature } from './graph/follows/feature.ts';
export { privateNotesFeature } from './graph/private-notes/feature.ts';
export { relationshipsFeature } from './graph/relationships/feature.ts';

export { channelsFeature } from './content/channels/feature.ts';
export { channelAdmissionsFeature } from './content/channel-admissions/feature.ts';
export { channelLinksFeature } from './content/channel-links/feature.ts';
export { channelLogFeature } from './content/channel-log/feature.ts';
export { defaultChannelsFeature } from './content/default-channels/feature.ts';
export { editsFeature } from './content/edits/feature.ts';
export { remoteCommunityPostsFeature } from './content/remote-community-posts/feature.ts';
export { linkPreviewsFeature } from './content/link-previews/feature.ts';
export { removalsFeature } from './content/removals/feature.ts';
export { notifyDefaultsFeature } from './content/notify-defaults/feature.ts';
export { pinsFeature } from './content/pins/feature.ts';
export { pollsFeature } from './content/polls/feature.ts';
export { postLengthFeature } from './content/post-length/feature.ts';
export { postsFeature } from './content/posts/feature.ts';
export { interactionPoliciesFeature } from './content/interaction-policies/feature.ts';
export { quotesFeature } from './content/quotes/feature.ts';
export { reactionsFeature } from './content/reactions/feature.ts';
export { recordsFeature } from './content/records/feature.ts';
export { redraftsFeature } from './content/redrafts/feature.ts';
export { scheduledPostsFeature } from './content/scheduled-posts/feature.ts';
export { threadFollowsFeature } from './content/thread-follows/feature.ts';
export { threadLocksFeature } from './content/thread-locks/feature.ts';
export { threadsFeature } from './content/threads/feature.ts';

export { conversationSettingsFeature } from './messaging/conversation-settings/feature.ts';
export { directMessagesFeature } from './messaging/direct-messages/feature.ts';
export { groupsFeature } from './messaging/groups/feature.ts';
export { inboxFeature } from './messaging/inbox/feature.ts';

export { accountStatusFeature } from './moderation/account-status/feature.ts';
export { administrationFeature } from './moderation/administration/feature.ts';
export { announcementsFeature } from './moderation/announcements/feature.ts';
export { casesFeature } from './moderation/cases/feature.ts';
export { channelCasesFeature } from './moderation/channel-cases/feature.ts';
export { decisionsFeature } from './moderation/decisions/feature.ts';
export { evidenceFeature } from './moderation/evidence/feature.ts';
export { recordFeature } from './moderation/record/feature.ts';
export { reportsFeature } from './moderation/reports/feature.ts';

export { postStatesFeature } from './feeds/post-states/feature.ts';
export { channelActivityFeature } from './feeds/channel-activity/feature.ts';
export { directoryFeature } from './feeds/directory/feature.ts';
export { emailDigestsFeature } from './feeds/email-digests/feature.ts';
export { listsFeature } from './feeds/lists/feature.ts';
export { notificationsFeature } from './feeds/notifications/feature.ts';
export { rankedFeedsFeature } from './feeds/ranked/feature.ts';
export { searchFeature } from './feeds/search/feature.ts';
export { suggestionsFeature } from './feeds/suggestions/feature.ts';
export { timelinesFeature } from './feeds/timelines/feature.ts';
export { trendsFeature } from './feeds/trends/feature.ts';
export { webPushFeature } from './feeds/web-push/feature.ts';

export { federationFeature } from './federation/feature.ts';
export { remoteActorsFeature } from './federation/stores/actors/feature.ts';
export { budgetsFeature } from './federation/stores/budgets/feature.ts';
export { domainsFeature } from './federation/stores/domains/feature.ts';
export { remoteCutoffsFeature } from './federation/stores/cutoffs/feature.ts';
export { remoteReturnsFeature } from './federation/stores/returns/feature.ts';
export { remoteExpiryFeature } from './federation/stores/expiry/feature.ts';
export { backfillFeature } from './federation/activities/fetches/feature.ts';
export { federatedGroupsFeature } from './federation/activities/groups/feature.ts';
export { ledgerFeature } from './federation/delivery/ledger/feature.ts';
export { remoteMediaFeature } from './federation/stores/media/feature.ts';
export { movesFeature } from './federation/activities/moves/feature.ts';
export { remoteObjectsFeature } from './federation/stores/objects/feature.ts';
export { federationOutboxFeature } from './federation/delivery/outbox/feature.ts';
export { peersFeature } from './federation/stores/peers/feature.ts';
export { blockedFollowsFeature } from './federation/activities/relationships/feature.ts';
export { purgesFeature } from './federation/stores/purges/feature.ts';
export { remoteContentFeature } from './federation/stores/remote-content/feature.ts';
export { listImportFeature } from './federation/activities/list-import/feature.ts';
export { federatedSuspensionsFeature } from './federation/activities/suspensions/feature.ts';
export { federationTasksFeature } from './federation/delivery/tasks/feature.ts';
export { federatedQuotesFeature } from './federation/activities/quotes/feature.ts';
export { serverIdentityFeature } from './federation/server/feature.ts';

export { eventFeedFeature } from './integration/event-feed/feature.ts';
export { exportFeature } from './integration/export/feature.ts';
export { importFeature } from './integration/import/feature.ts';
export { migrationFeature } from './integration/migration/feature.ts';
export { notificationFeedFeature } from './integration/notification-feed/feature.ts';
export { webhooksFeature } from './integration/webhooks/feature.ts';

export { dashboardFeature } from './monitoring/dashboard/feature.ts';
export { statisticsFeature } from './monitoring/statistics/feature.ts';
export { trackersFeature } from './monitoring/trackers/feature.ts';

export { extensionFeature } from './extension/feature.ts';
