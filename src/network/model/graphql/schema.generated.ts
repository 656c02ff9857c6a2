// Generated from the schema by `npm run generate`. Do not edit.
import type { Position } from '../../../events/position.ts';
import type { Sources } from './sources.ts';

export type Source<Type extends keyof ObjectTypes> = Type extends keyof Sources ? Sources[Type] : ObjectTypes[Type];

export type AccountLinkPurpose = 'RESET' | 'CONFIRM' | 'UNDO';

export type AccountListFailureReason = 'INVALID' | 'NOT_FOUND' | 'UNREACHABLE' | 'MOVED' | 'NOT_ALLOWED';

export type AccountListKind = 'FOLLOWS' | 'BLOCKS' | 'MUTES';

export type AppealState = 'OPEN' | 'GRANTED' | 'DECLINED';

export type ChannelAccess = 'OPEN' | 'APPROVAL' | 'INVITATION';

export type ChannelCreators = 'EVERYONE' | 'STAFF' | 'NOBODY';

export type ChannelList = 'ALL' | 'JOINED' | 'INVITED';

export type ChannelLogAction = 'POST_REMOVED' | 'POST_RESTORED' | 'POST_PINNED' | 'POST_UNPINNED' | 'THREAD_LOCKED' | 'THREAD_UNLOCKED' | 'MEMBER_INVITED' | 'INVITATION_WITHDRAWN' | 'MEMBER_ADMITTED' | 'REQUEST_DECLINED' | 'MEMBER_REMOVED' | 'MEMBER_BANNED' | 'MEMBER_UNBANNED' | 'MEMBER_PROMOTED' | 'MANAGER_DEMOTED' | 'OWNER_CHANGED' | 'LINK_CREATED' | 'LINK_REVOKED' | 'NAME_CHANGED' | 'DESCRIPTION_CHANGED' | 'PICTURE_CHANGED' | 'ACCESS_CHANGED' | 'POSTING_CHANGED' | 'NOTIFY_DEFAULT_CHANGED' | 'CHANNEL_MODERATED' | 'ACTIONS_REVERTED';

export type ChannelLogAuthority = 'MANAGER' | 'SERVER' | 'STAFF';

export type ChannelMeasure = 'REPLACE_MANAGERS' | 'APPOINT_MANAGER' | 'TRANSFER_OWNERSHIP' | 'CLEAR_PROFILE' | 'SUSPEND' | 'RESTORE' | 'DELETE';

export type ChannelNotifyDefault = 'OFF' | 'NEW_MEMBERS' | 'ON';

export type ChannelPosting = 'MEMBERS' | 'MANAGERS';

export type ChannelRevertKind = 'ACCESS' | 'POSTING' | 'NOTIFY_DEFAULT' | 'NAME' | 'DESCRIPTION' | 'PICTURE' | 'ROLE' | 'POST' | 'PIN' | 'LOCK';

export type ChannelRevertOutcome = 'REVERTED' | 'SUPERSEDED' | 'UNAVAILABLE';

export type ChannelRole = 'NONE' | 'INVITED' | 'REQUESTED' | 'MEMBER' | 'MANAGER' | 'BANNED';

export type ChannelStatus = 'ACTIVE' | 'SUSPENDED' | 'DELETED';

export type DirectoryOrder = 'ACTIVE' | 'NEW';

export type DomainSeverity = 'SUSPEND' | 'LIMIT' | 'NONE' | 'ALLOW';

export type FeedPeriod = 'DAY' | 'WEEK' | 'MONTH';

export type FeedReason = 'FOLLOWED' | 'REPOSTED' | 'LIKED' | 'POPULAR' | 'RECENT';

export type FilterAction = 'WARN' | 'BLUR' | 'HIDE';

export type FilterContext = 'HOME' | 'NOTIFICATIONS' | 'PUBLIC' | 'THREAD' | 'ACCOUNT';

export type FindingLevel = 'PROBLEM' | 'DEGRADED' | 'WARNING' | 'NOTE';

export type GroupChangeKind = 'ADD' | 'RENAME' | 'LEAVE';

export type HandleChanger = 'MEMBER' | 'OPERATOR' | 'SERVER_KEY';

export type Interaction = 'REPLY' | 'REPOST' | 'LIKE';

export type Joining = 'OPEN' | 'INVITED' | 'APPROVAL' | 'CLOSED';

export type ListReplyPolicy = 'FOLLOWED' | 'LIST' | 'NONE';

export type Measure = 'MESSAGE' | 'WARN' | 'DELETE' | 'REMOVE_AVATAR' | 'REMOVE_HEADER' | 'CLEAR_PROFILE' | 'LIMIT' | 'SUSPEND' | 'UNLIMIT' | 'RESTORE';

export type MemberRole = 'OPERATOR' | 'MODERATOR' | 'NONE';

export type MemberState = 'ACTIVE' | 'LIMITED' | 'SUSPENDED';

export type NotificationFilter = 'MENTIONS' | 'STRANGERS';

export type NotificationKind = 'FOLLOW' | 'FOLLOW_REQUEST' | 'FOLLOW_ACCEPTED' | 'MENTION' | 'REPLY' | 'CONVERSATION' | 'REPOST' | 'LIKE' | 'QUOTE' | 'EDIT' | 'POLL' | 'POST' | 'THREAD' | 'RECORD' | 'CHANNEL_INVITATION' | 'CHANNEL_INVITATION_ACCEPTED' | 'CHANNEL_INVITATION_DECLINED' | 'CHANNEL_REQUEST' | 'CHANNEL_REQUEST_APPROVED' | 'CHANNEL_REQUEST_DECLINED' | 'CHANNEL_POST_REMOVED' | 'CHANNEL_MANAGER_APPOINTED' | 'POST_REMOVED' | 'POST_RESTORED' | 'OWNERSHIP_TRANSFERRED' | 'JOINED_BY_LINK';

export type PlaybackType = 'VIDEO' | 'AUDIO';

export type PostVisibility = 'PUBLIC' | 'UNLISTED' | 'FOLLOWERS' | 'CHANNEL';

export type QuotePolicy = 'EVERYBODY' | 'FOLLOWERS' | 'NOBODY';

export type QuoteState = 'SHOWN' | 'REVOKED' | 'UNAVAILABLE';

export type RecordKind = 'DECISION' | 'ENDED' | 'NOTE' | 'APPEAL' | 'APPEAL_GRANTED' | 'APPEAL_DECLINED' | 'POST_RESTORED' | 'ROLE_GIVEN' | 'ROLE_TAKEN' | 'RESET_LINK' | 'PASSWORD_SET' | 'HANDLE_CHANGED' | 'ACCOUNT_DELETED' | 'REPORT_CLOSED' | 'TREND_REMOVED' | 'TREND_RESTORED' | 'THREAD_LOCKED' | 'THREAD_UNLOCKED' | 'INVITATION_CREATED' | 'INVITATION_REVOKED' | 'APPLICATION_APPROVED' | 'APPLICATIONS_REFUSED' | 'ANNOUNCEMENT_PUBLISHED' | 'ANNOUNCEMENT_EDITED' | 'ANNOUNCEMENT_REMOVED';

export type RemovalAuthority = 'MANAGER' | 'SERVER' | 'STAFF';

export type ReplyOrder = 'NEWEST' | 'OLDEST' | 'BEST';

export type ReportOutcome = 'OPEN' | 'ACTED' | 'REVERSED' | 'DISMISSED' | 'CLOSED';

export type Role = 'OPERATOR' | 'MODERATOR';

export type SearchType = 'USERS' | 'POSTS' | 'HASHTAGS' | 'CHANNELS';

export type ServerBudgetKind = 'CONTENT' | 'REPORTS' | 'MEDIA';

export type SetupLinkState = 'VALID' | 'USED' | 'INVALID';

export type SuggestionSource = 'INVITER' | 'FRIENDS' | 'CHOSEN' | 'POPULAR' | 'NEW_MEMBERS';

export type SuspendedRelation = 'FOLLOWERS' | 'FOLLOWING' | 'REQUESTS';

export type TimelineScope = 'LOCAL' | 'REMOTE' | 'ALL';

export type TokenScope = 'POSTS' | 'EDITS' | 'REACTIONS' | 'CHANNELS' | 'FOLLOWS' | 'PROFILE' | 'MESSAGES' | 'NOTIFICATIONS' | 'SAFETY' | 'MODERATION' | 'EXTENSION';

export type TrackerSource = 'STARLING' | 'BLUESKY_JETSTREAM' | 'MASTODON_STREAMING' | 'NDJSON_FILE';

export type WhoMayAnswer = 'EVERYBODY' | 'FOLLOWED' | 'MENTIONED' | 'NOBODY';

export type Node = Source<'Notification'> | Source<'Post'> | Source<'Run'> | Source<'TrackedMessage'> | Source<'Tracker'> | Source<'User'>;

export type SearchResult = Source<'Channel'> | Source<'Hashtag'> | Source<'Post'> | Source<'User'>;

export type TimelineChange = Source<'PostAdded'> | Source<'PostRemoved'> | Source<'TimelineReset'>;

export interface AccountLinkInput {
  readonly token: string;
}

export interface AddAccountAliasInput {
  readonly address: string;
  readonly commandId?: string | null;
}

export interface AddExistingMembersInput {
  readonly id: string;
}

export interface AddGroupMembersInput {
  readonly id: string;
  readonly handles: ReadonlyArray<string>;
  readonly commandId?: string | null;
}

export interface AddPasskeyInput {
  readonly credential: string;
  readonly name?: string | null;
}

export interface AllowAppInput {
  readonly query: string;
}

export interface AnswerAppealInput {
  readonly handle?: string | null;
  readonly channelId?: string | null;
  readonly decisionId: string;
  readonly granted: boolean;
  readonly words?: string | null;
  readonly commandId?: string | null;
}

export interface AppealInput {
  readonly decisionId: string;
  readonly channelId?: string | null;
  readonly words: string;
  readonly pass?: string | null;
  readonly commandId?: string | null;
}

export interface BeginProviderInput {
  readonly redirectUri?: string | null;
}

export interface BlockDomainInput {
  readonly domain: string;
  readonly commandId?: string | null;
}

export interface BlockInput {
  readonly handle: string;
  readonly commandId?: string | null;
}

export interface BookmarkInput {
  readonly id: string;
  readonly commandId?: string | null;
}

export interface CancelAccountMoveInput {
  readonly commandId?: string | null;
}

export interface CancelScheduledPostInput {
  readonly id: string;
  readonly commandId?: string | null;
}

export interface ChangeDomainRulesInput {
  readonly set?: ReadonlyArray<DomainRuleInput> | null;
  readonly remove?: ReadonlyArray<string> | null;
  readonly allowList?: boolean | null;
  readonly keepExisting?: boolean | null;
  readonly dryRun?: boolean | null;
}

export interface ChangeEmailInput {
  readonly address: string;
  readonly language?: string | null;
  readonly password?: string | null;
}

export interface ChangeHandleInput {
  readonly handle: string;
  readonly user?: string | null;
  readonly takeOver?: boolean | null;
  readonly commandId?: string | null;
}

export interface ChangePasswordInput {
  readonly oldPassword?: string | null;
  readonly newPassword: string;
  readonly commandId?: string | null;
}

export interface ChangePrivacyInput {
  readonly strangersApart?: boolean | null;
  readonly notSuggested?: boolean | null;
  readonly hidesReadMarks?: boolean | null;
  readonly localOnly?: boolean | null;
  readonly indexable?: boolean | null;
  readonly commandId?: string | null;
}

export interface ChannelInput {
  readonly id: string;
  readonly commandId?: string | null;
}

export interface ClosePollInput {
  readonly id: string;
  readonly commandId?: string | null;
}

export interface ConversationInput {
  readonly id: string;
  readonly upTo?: string | null;
}

export interface CreateChannelInput {
  readonly name: string;
  readonly description?: string | null;
  readonly picture?: string | null;
  readonly access: ChannelAccess;
  readonly posting: ChannelPosting | null;
  readonly notifyDefault?: ChannelNotifyDefault | null;
  readonly externalId?: string | null;
  readonly commandId?: string | null;
}

export interface CreateChannelLinkInput {
  readonly id: string;
  readonly days: number;
  readonly uses?: number | null;
  readonly allowSignUp: boolean;
  readonly commandId?: string | null;
}

export interface CreateFilterInput {
  readonly title: string;
  readonly action?: FilterAction | null;
  readonly contexts?: ReadonlyArray<FilterContext> | null;
  readonly seconds?: number | null;
  readonly keywords?: ReadonlyArray<FilterKeywordInput> | null;
  readonly commandId?: string | null;
}

export interface CreateInvitationInput {
  readonly uses: number;
  readonly days: number;
  readonly note: string;
  readonly channels?: ReadonlyArray<string> | null;
  readonly commandId?: string | null;
}

export interface CreateListInput {
  readonly title: string;
  readonly replyPolicy?: ListReplyPolicy | null;
  readonly commandId?: string | null;
}

export interface CreatePostInput {
  readonly text: string;
  readonly inReplyTo?: string | null;
  readonly without?: ReadonlyArray<string> | null;
  readonly whoMayAnswer?: WhoMayAnswer | null;
  readonly contentWarning?: string | null;
  readonly sensitive?: boolean | null;
  readonly language?: string | null;
  readonly visibility?: PostVisibility | null;
  readonly commandId?: string | null;
  readonly media?: ReadonlyArray<MediaInput> | null;
  readonly quote?: string | null;
  readonly quotePolicy?: QuotePolicy | null;
  readonly poll?: PollInput | null;
  readonly data?: object | string | number | boolean | null;
  readonly mentions?: ReadonlyArray<string> | null;
  readonly channel?: string | null;
  readonly topics?: ReadonlyArray<string> | null;
  readonly externalId?: string | null;
}

export interface CreateUserTokenInput {
  readonly externalId: string;
  readonly expiresInSeconds: number;
  readonly scopes?: ReadonlyArray<TokenScope> | null;
}

export interface DecideChannelInput {
  readonly id: string;
  readonly measures: ReadonlyArray<ChannelMeasure>;
  readonly manager?: string | null;
  readonly rule?: string | null;
  readonly words?: string | null;
  readonly commandId?: string | null;
}

export interface DecideInput {
  readonly handle: string;
  readonly postId?: string | null;
  readonly measures: ReadonlyArray<Measure>;
  readonly rule?: string | null;
  readonly words?: string | null;
  readonly hours?: number | null;
  readonly seen?: string | null;
  readonly commandId?: string | null;
}

export interface DeleteAccountInput {
  readonly password?: string | null;
  readonly commandId?: string | null;
}

export interface DeleteFilterInput {
  readonly id: string;
  readonly commandId?: string | null;
}

export interface DeleteListInput {
  readonly id: string;
  readonly commandId?: string | null;
}

export interface DeleteMessageInput {
  readonly id: string;
  readonly commandId?: string | null;
}

export interface DeletePostInput {
  readonly id: string;
  readonly commandId?: string | null;
}

export interface DeleteSuspendedAccountInput {
  readonly pass: string;
  readonly commandId?: string | null;
}

export interface DeleteUserInput {
  readonly externalId: string;
}

export interface DescribeSiteInput {
  readonly name: string;
  readonly description: string;
  readonly rules: ReadonlyArray<string>;
  readonly contact: string;
  readonly privacy: string;
  readonly language: string;
  readonly version: number;
}

export interface DismissAnnouncementInput {
  readonly id: string;
  readonly commandId?: string | null;
}

export interface DomainRuleInput {
  readonly domain: string;
  readonly severity: DomainSeverity;
  readonly rejectMedia: boolean;
  readonly rejectReports: boolean;
  readonly comment: string;
}

export interface EditAnnouncementInput {
  readonly id: string;
  readonly revision: number;
  readonly text: string;
  readonly endsAt?: number | null;
}

export interface EditPostInput {
  readonly id: string;
  readonly text?: string | null;
  readonly contentWarning?: string | null;
  readonly sensitive?: boolean | null;
  readonly language?: string | null;
  readonly media?: ReadonlyArray<MediaInput> | null;
  readonly poll?: PollEditInput | null;
  readonly data?: object | string | number | boolean | null;
  readonly hasCurrentHandles?: boolean | null;
  readonly mentions?: ReadonlyArray<string> | null;
  readonly topics?: ReadonlyArray<string> | null;
  readonly commandId?: string | null;
}

export interface EmailLanguageInput {
  readonly language: string;
}

export interface EnsureUserInput {
  readonly externalId: string;
  readonly handle?: string | null;
  readonly name?: string | null;
  readonly data?: object | string | number | boolean | null;
}

export interface FeedSource {
  readonly home?: boolean | null;
  readonly channel?: string | null;
  readonly tag?: string | null;
  readonly user?: string | null;
}

export interface FilterKeywordInput {
  readonly id?: string | null;
  readonly keyword: string;
  readonly wholeWord?: boolean | null;
}

export interface FocusInput {
  readonly x: number;
  readonly y: number;
}

export interface FollowInput {
  readonly handle: string;
  readonly commandId?: string | null;
}

export interface FollowTagInput {
  readonly tag: string;
  readonly commandId?: string | null;
}

export interface ForgetHandleInput {
  readonly handle: string;
  readonly user?: string | null;
}

export interface GiveResetLinkInput {
  readonly handle: string;
  readonly password?: string | null;
}

export interface ImportAccountListInput {
  readonly kind: AccountListKind;
  readonly accounts: ReadonlyArray<ListedAccountInput>;
}

export interface JoinByProviderInput {
  readonly ticket: string;
  readonly handle: string;
  readonly name?: string | null;
  readonly invitation?: string | null;
  readonly reason?: string | null;
}

export interface JoinChannelByLinkInput {
  readonly code: string;
  readonly commandId?: string | null;
}

export interface LaunchTrackerInput {
  readonly track: ReadonlyArray<string>;
  readonly source: TrackerSource;
  readonly endpoint?: string | null;
  readonly commandId?: string | null;
}

export interface LeaveGroupInput {
  readonly id: string;
  readonly commandId?: string | null;
}

export interface LikeInput {
  readonly id: string;
  readonly emoji?: string | null;
  readonly commandId?: string | null;
}

export interface LikeMessageInput {
  readonly id: string;
  readonly commandId?: string | null;
}

export interface LinkUserInput {
  readonly externalId: string;
  readonly handle: string;
}

export interface ListMemberInput {
  readonly id: string;
  readonly handle: string;
  readonly commandId?: string | null;
}

export interface ListedAccountInput {
  readonly address: string;
  readonly hideReposts?: boolean | null;
  readonly notify?: boolean | null;
}

export interface LockInput {
  readonly commandId?: string | null;
}

export interface LockThreadInput {
  readonly id: string;
  readonly locked: boolean;
  readonly commandId?: string | null;
}

export interface LoginByLinkInput {
  readonly handle: string;
  readonly secret: string;
}

export interface LoginInput {
  readonly handle: string;
  readonly password: string;
}

export interface MakeNoteInput {
  readonly handle: string;
  readonly words: string;
  readonly commandId?: string | null;
}

export interface MarkChannelReadInput {
  readonly id: string;
  readonly upTo?: string | null;
}

export interface MediaInput {
  readonly id: string;
  readonly description?: string | null;
  readonly focus?: FocusInput | null;
}

export interface MoveAccountInput {
  readonly address: string;
  readonly password?: string | null;
  readonly commandId?: string | null;
}

export interface MuteInput {
  readonly handle: string;
  readonly seconds?: number | null;
  readonly commandId?: string | null;
}

export interface MuteWordInput {
  readonly word: string;
  readonly seconds?: number | null;
  readonly commandId?: string | null;
}

export interface PasskeyInput {
  readonly credential: string;
}

export interface PinChannelPostInput {
  readonly id: string;
  readonly pinned: boolean;
  readonly commandId?: string | null;
}

export interface PinInput {
  readonly id: string;
  readonly commandId?: string | null;
}

export interface PollEditInput {
  readonly options?: ReadonlyArray<string> | null;
  readonly seconds?: number | null;
}

export interface PollInput {
  readonly options: ReadonlyArray<string>;
  readonly seconds: number;
  readonly multiple?: boolean | null;
  readonly hidesTotals?: boolean | null;
  readonly changeable?: boolean | null;
}

export interface ProfileFieldInput {
  readonly name: string;
  readonly value: string;
}

export interface ProveByPasswordInput {
  readonly password: string;
}

export interface ProviderAnswerInput {
  readonly ticket: string;
  readonly answer: string;
}

export interface PublishAnnouncementInput {
  readonly text: string;
  readonly endsAt?: number | null;
  readonly commandId?: string | null;
}

export interface PurgeDomainInput {
  readonly domain: string;
  readonly dryRun?: boolean | null;
}

export interface RecoverAccountInput {
  readonly handle: string;
  readonly code: string;
  readonly newPassword: string;
}

export interface RedeemSetupLinkInput {
  readonly token: string;
  readonly account?: RegisterInput | null;
}

export interface RegisterInput {
  readonly handle: string;
  readonly password: string;
  readonly name?: string | null;
  readonly invitation?: string | null;
  readonly reason?: string | null;
  readonly email?: string | null;
  readonly language?: string | null;
  readonly commandId?: string | null;
}

export interface RemoveAccountAliasInput {
  readonly handle: string;
  readonly commandId?: string | null;
}

export interface RemoveAnnouncementInput {
  readonly id: string;
}

export interface RemoveEmailInput {
  readonly password?: string | null;
}

export interface RemoveGroupMemberInput {
  readonly id: string;
  readonly handle: string;
  readonly commandId?: string | null;
}

export interface RemoveLinkPreviewInput {
  readonly id: string;
  readonly commandId?: string | null;
}

export interface RemovePasskeyInput {
  readonly id: string;
}

export interface RemovePostInput {
  readonly id: string;
  readonly reason?: string | null;
  readonly ban?: boolean | null;
  readonly commandId?: string | null;
}

export interface RenameGroupInput {
  readonly id: string;
  readonly name: string;
  readonly commandId?: string | null;
}

export interface RenameListInput {
  readonly id: string;
  readonly title: string;
  readonly commandId?: string | null;
}

export interface ReportInput {
  readonly postId?: string | null;
  readonly author?: string | null;
  readonly messageId?: string | null;
  readonly channelId?: string | null;
  readonly handle?: string | null;
  readonly forward?: boolean | null;
  readonly reason: string;
  readonly commandId?: string | null;
}

export interface RepostInput {
  readonly id: string;
  readonly commandId?: string | null;
}

export interface RequestPasswordResetInput {
  readonly account: string;
}

export interface ResetPasswordInput {
  readonly token: string;
  readonly password: string;
}

export interface RestorePostInput {
  readonly id: string;
  readonly commandId?: string | null;
}

export interface RevertChannelActionsInput {
  readonly id: string;
  readonly manager: string;
  readonly since: number;
  readonly includeAdmissions?: boolean | null;
  readonly commandId?: string | null;
}

export interface RevokeChannelLinkInput {
  readonly id: string;
  readonly code: string;
  readonly commandId?: string | null;
}

export interface RevokeQuoteInput {
  readonly id: string;
  readonly commandId?: string | null;
}

export interface SendMessageInput {
  readonly to?: ReadonlyArray<string> | null;
  readonly newGroup?: boolean | null;
  readonly conversationId?: string | null;
  readonly shownMembers?: ReadonlyArray<string> | null;
  readonly text: string;
  readonly media?: ReadonlyArray<MediaInput> | null;
  readonly contentWarning?: string | null;
  readonly sensitive?: boolean | null;
  readonly commandId?: string | null;
}

export interface SetChannelOptionsInput {
  readonly id: string;
  readonly notify?: boolean | null;
  readonly hideFromHome?: boolean | null;
  readonly commandId?: string | null;
}

export interface SetChannelRoleInput {
  readonly id: string;
  readonly user: string;
  readonly role: ChannelRole;
  readonly commandId?: string | null;
}

export interface SetDefaultChannelInput {
  readonly id: string;
  readonly isDefault: boolean;
}

export interface SetDefaultQuotePolicyInput {
  readonly policy: QuotePolicy;
  readonly commandId?: string | null;
}

export interface SetEmailDigestsInput {
  readonly enabled: boolean;
  readonly includeChannels: boolean | null;
  readonly commandId?: string | null;
}

export interface SetFollowOptionsInput {
  readonly handle: string;
  readonly notify?: boolean | null;
  readonly hideReposts?: boolean | null;
  readonly commandId?: string | null;
}

export interface SetListReplyPolicyInput {
  readonly id: string;
  readonly replyPolicy: ListReplyPolicy;
  readonly commandId?: string | null;
}

export interface SetModeratorInput {
  readonly handle: string;
  readonly moderator: boolean;
  readonly commandId?: string | null;
}

export interface SetPrivateNoteInput {
  readonly handle: string;
  readonly text: string;
  readonly commandId?: string | null;
}

export interface SetQuotePolicyInput {
  readonly id: string;
  readonly policy: QuotePolicy;
  readonly commandId?: string | null;
}

export interface StopTrackerInput {
  readonly id: string;
  readonly commandId?: string | null;
}

export interface SuspendChannelInput {
  readonly id: string;
  readonly suspended: boolean;
  readonly commandId?: string | null;
}

export interface ThreadInput {
  readonly id: string;
  readonly commandId?: string | null;
}

export interface TransferChannelInput {
  readonly id: string;
  readonly user: string;
  readonly commandId?: string | null;
}

export interface TrendInput {
  readonly tag?: string | null;
  readonly postId?: string | null;
  readonly commandId?: string | null;
}

export interface UnmuteWordInput {
  readonly word: string;
  readonly commandId?: string | null;
}

export interface UpdateChannelInput {
  readonly id: string;
  readonly name?: string | null;
  readonly description?: string | null;
  readonly picture?: string | null;
  readonly access?: ChannelAccess | null;
  readonly posting?: ChannelPosting | null;
  readonly notifyDefault?: ChannelNotifyDefault | null;
  readonly commandId?: string | null;
}

export interface UpdateFilterInput {
  readonly id: string;
  readonly title?: string | null;
  readonly action?: FilterAction | null;
  readonly contexts?: ReadonlyArray<FilterContext> | null;
  readonly seconds?: number | null;
  readonly keywords?: ReadonlyArray<FilterKeywordInput> | null;
  readonly removeKeywordIds?: ReadonlyArray<string> | null;
  readonly commandId?: string | null;
}

export interface UpdateProfileInput {
  readonly name?: string | null;
  readonly bio?: string | null;
  readonly fields?: ReadonlyArray<ProfileFieldInput> | null;
  readonly bot?: boolean | null;
  readonly data?: object | string | number | boolean | null;
  readonly commandId?: string | null;
  readonly avatar?: string | null;
  readonly header?: string | null;
}

export interface UpdateScheduledPostInput {
  readonly id: string;
  readonly scheduledAt?: number | null;
  readonly text?: string | null;
  readonly contentWarning?: string | null;
  readonly sensitive?: boolean | null;
  readonly visibility?: PostVisibility | null;
  readonly poll?: PollInput | null;
  readonly media?: ReadonlyArray<MediaInput> | null;
  readonly commandId?: string | null;
}

export interface VoteInput {
  readonly id: string;
  readonly choices: ReadonlyArray<number>;
  readonly commandId?: string | null;
}

export interface WebPushInput {
  readonly endpoint: string;
  readonly p256dh: string;
  readonly auth: string;
  readonly mentions: boolean;
  readonly answers: boolean;
  readonly messages: boolean;
  readonly channels: boolean;
  readonly threads: boolean;
  readonly language?: string | null;
}

export interface WhoMayAnswerInput {
  readonly id: string;
  readonly whoMayAnswer: WhoMayAnswer;
  readonly commandId?: string | null;
}

export interface ObjectTypes {
  About: {
    readonly accentColor?: string | null;
    readonly channelCreators: ChannelCreators;
    readonly contact: string;
    readonly coverUrl?: string | null;
    readonly description: string;
    readonly erasedWithinDays?: number | null;
    readonly federates: boolean;
    readonly handleChanges: boolean;
    readonly joining: Joining;
    readonly language: string;
    readonly linkPreviews: boolean;
    readonly logoUrl?: string | null;
    readonly mediaPerPost: number;
    readonly membersOnly: boolean;
    readonly name: string;
    readonly postLength: number;
    readonly privacy: string;
    readonly reactionEmojis: ReadonlyArray<string>;
    readonly rules: ReadonlyArray<string>;
    readonly smallCommunity: boolean;
    readonly version: number;
    readonly wideLogoUrl?: string | null;
  };
  AboutPayload: {
    readonly about: Source<'About'>;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  AccountAlias: {
    readonly handle: string;
    readonly uri: string;
  };
  AccountLink: {
    readonly address?: string | null;
    readonly handle: string;
    readonly purpose: AccountLinkPurpose;
  };
  AccountListFailure: {
    readonly address: string;
    readonly reason: AccountListFailureReason;
  };
  AccountListImport: {
    readonly failedCount: number;
    readonly failures: ReadonlyArray<Source<'AccountListFailure'>>;
    readonly importedCount: number;
    readonly pendingCount: number;
    readonly resumesAt?: number | null;
  };
  AccountListImportPayload: {
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  ActivityRate: {
    readonly kind: string;
    readonly perSecond: number;
    readonly type: string;
  };
  AllowAppPayload: {
    readonly code?: string | null;
    readonly url?: string | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  Announcement: {
    readonly endsAt?: number | null;
    readonly id: string;
    readonly publishedAt: number;
    readonly revision: number;
    readonly text: string;
    readonly updatedAt: number;
    readonly viewerDismissed: boolean;
  };
  AnnouncementChange: {
    readonly announcements: ReadonlyArray<Source<'Announcement'>>;
  };
  AnnouncementPayload: {
    readonly commandId?: string | null;
    readonly id?: string | null;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  App: {
    readonly name: string;
    readonly scopes: ReadonlyArray<string>;
  };
  AppRequest: {
    readonly app: Source<'App'>;
    readonly refusalUrl?: string | null;
  };
  Appeal: {
    readonly at: number;
    readonly by?: string | null;
    readonly decision: Source<'RecordEntry'>;
    readonly viewerMayDecide: boolean;
    readonly words: string;
  };
  Application: {
    readonly createdAt: number;
    readonly cursor: string;
    readonly handle: string;
    readonly id: string;
    readonly name: string;
    readonly reason: string;
    readonly refusedAt?: number | null;
  };
  Backfill: {
    readonly found: number;
    readonly id: string;
    readonly running: boolean;
  };
  BackupStatus: {
    readonly ageSeconds?: number | null;
    readonly continuous?: Source<'ContinuousBackupStatus'> | null;
  };
  BeginProviderPayload: {
    readonly ticket?: string | null;
    readonly url?: string | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  BlockDomainPayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  BlockPayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly user?: Source<'User'> | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
    readonly viewer?: Source<'User'> | null;
  };
  BookmarkPayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly post?: Source<'Post'> | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  Case: {
    readonly above: ReadonlyArray<Source<'Evidence'>>;
    readonly appeals: ReadonlyArray<Source<'Appeal'>>;
    readonly otherReports: ReadonlyArray<Source<'Report'>>;
    readonly person: Source<'ModeratedPerson'>;
    readonly post?: Source<'Evidence'> | null;
    readonly profile?: Source<'ReportedProfile'> | null;
    readonly profiles: ReadonlyArray<Source<'ReportedProfile'>>;
    readonly quoted?: Source<'Evidence'> | null;
    readonly reports: ReadonlyArray<Source<'Report'>>;
  };
  ChangeDomainRulesPayload: {
    readonly changes?: number | null;
    readonly impact?: Source<'DomainRuleImpact'> | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  ChangeHandlePayload: {
    readonly commandId?: string | null;
    readonly displacedHandle?: string | null;
    readonly position?: Position | null;
    readonly user?: Source<'User'> | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  ChangePrivacyPayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  Channel: {
    readonly access: ChannelAccess;
    readonly description: string;
    readonly enrollment?: Source<'ChannelEnrollment'> | null;
    readonly externalId?: string | null;
    readonly hasManager: boolean;
    readonly id: string;
    readonly isDefault: boolean;
    readonly latestRevert?: Source<'ChannelRevert'> | null;
    readonly links: ReadonlyArray<Source<'ChannelLink'>>;
    readonly log: Source<'ChannelLogConnection'>;
    readonly memberCount?: number | null;
    readonly members: Source<'UserConnection'>;
    readonly name: string;
    readonly notifyDefault: ChannelNotifyDefault;
    readonly owner?: Source<'User'> | null;
    readonly picture?: Source<'Media'> | null;
    readonly pinnedPosts: ReadonlyArray<Source<'Post'>>;
    readonly posting: ChannelPosting;
    readonly posts: Source<'PostConnection'>;
    readonly requestCount: number;
    readonly revertPreview?: Source<'ChannelRevertPreview'> | null;
    readonly rolesOf: ReadonlyArray<Source<'ChannelUserRole'>>;
    readonly status: ChannelStatus;
    readonly suspendedBy?: string | null;
    readonly url: string;
    readonly viewerActivity?: Source<'ChannelActivity'> | null;
    readonly viewerInvitedBy?: Source<'User'> | null;
    readonly viewerIsOwner: boolean;
    readonly viewerMayPost: boolean;
    readonly viewerOptions?: Source<'ChannelOptions'> | null;
    readonly viewerRole: ChannelRole;
  };
  ChannelAction: {
    readonly id: string;
    readonly manager?: string | null;
    readonly measures: ReadonlyArray<ChannelMeasure>;
    readonly name: string;
  };
  ChannelActivity: {
    readonly latestPost?: Source<'Post'> | null;
    readonly oldestUnreadPostId?: string | null;
    readonly unreadCount: number;
    readonly unreadThreads: ReadonlyArray<Source<'ThreadActivity'>>;
  };
  ChannelActivityChange: {
    readonly channel?: Source<'Channel'> | null;
  };
  ChannelCase: {
    readonly access: ChannelAccess;
    readonly appeals: ReadonlyArray<Source<'Appeal'>>;
    readonly candidates: ReadonlyArray<Source<'ModeratedPerson'>>;
    readonly description: string;
    readonly formerManagers: ReadonlyArray<Source<'ModeratedPerson'>>;
    readonly history: ReadonlyArray<Source<'RecordEntry'>>;
    readonly id: string;
    readonly managers: ReadonlyArray<Source<'ModeratedPerson'>>;
    readonly name: string;
    readonly owner?: Source<'ModeratedPerson'> | null;
    readonly picture?: Source<'EvidencePicture'> | null;
    readonly profiles: ReadonlyArray<Source<'ReportedProfile'>>;
    readonly reports: ReadonlyArray<Source<'Report'>>;
    readonly status: ChannelStatus;
    readonly viewerIsManager: boolean;
  };
  ChannelConnection: {
    readonly edges: ReadonlyArray<Source<'ChannelEdge'>>;
    readonly pageInfo: Source<'PageInfo'>;
  };
  ChannelEdge: {
    readonly cursor: string;
    readonly node: Source<'Channel'>;
  };
  ChannelEnrollment: {
    readonly isFinished: boolean;
    readonly processed: number;
    readonly total: number;
  };
  ChannelLink: {
    readonly code: string;
    readonly createdBy?: Source<'User'> | null;
    readonly expiresAt: number;
    readonly signUpsLeft: number;
    readonly url: string;
    readonly used: number;
    readonly usedBy: ReadonlyArray<string>;
    readonly uses?: number | null;
  };
  ChannelLinkPayload: {
    readonly link?: Source<'ChannelLink'> | null;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  ChannelLinkPreview: {
    readonly access: ChannelAccess;
    readonly channelId: string;
    readonly createdBy?: Source<'User'> | null;
    readonly description: string;
    readonly name: string;
    readonly viewerRole: ChannelRole;
  };
  ChannelLogConnection: {
    readonly edges: ReadonlyArray<Source<'ChannelLogEdge'>>;
    readonly pageInfo: Source<'PageInfo'>;
  };
  ChannelLogEdge: {
    readonly cursor: string;
    readonly node: Source<'ChannelLogEntry'>;
  };
  ChannelLogEntry: {
    readonly action: ChannelLogAction;
    readonly actor?: Source<'User'> | null;
    readonly actorId?: string | null;
    readonly authority: ChannelLogAuthority;
    readonly createdAt: number;
    readonly id: string;
    readonly isReverted: boolean;
    readonly linkUsedBy: ReadonlyArray<string>;
    readonly measures: ReadonlyArray<ChannelMeasure>;
    readonly post?: Source<'Post'> | null;
    readonly postId?: string | null;
    readonly removedPost?: Source<'RemovedPost'> | null;
    readonly revert?: Source<'ChannelRevert'> | null;
    readonly user?: Source<'User'> | null;
  };
  ChannelOptions: {
    readonly hideFromHome: boolean;
    readonly notify: boolean;
  };
  ChannelPayload: {
    readonly channel?: Source<'Channel'> | null;
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  ChannelPostRemoval: {
    readonly post?: Source<'RemovedPost'> | null;
    readonly postedAt: number;
    readonly reason?: string | null;
  };
  ChannelRevert: {
    readonly id: string;
    readonly isFinished: boolean;
    readonly managerId: string;
    readonly results: ReadonlyArray<Source<'ChannelRevertResult'>>;
    readonly reverted: number;
    readonly since: number;
    readonly skipped: number;
  };
  ChannelRevertChanges: {
    readonly action: ChannelLogAction;
    readonly count: number;
    readonly users: ReadonlyArray<Source<'User'>>;
  };
  ChannelRevertPreview: {
    readonly changes: ReadonlyArray<Source<'ChannelRevertChanges'>>;
    readonly isComplete: boolean;
  };
  ChannelRevertResult: {
    readonly count: number;
    readonly kind: ChannelRevertKind;
    readonly outcome: ChannelRevertOutcome;
  };
  ChannelUserRole: {
    readonly role: ChannelRole;
    readonly user: Source<'User'>;
  };
  Cluster: {
    readonly eventLog: string;
    readonly nodes: ReadonlyArray<Source<'ClusterNode'>>;
    readonly projections: ReadonlyArray<Source<'ProjectionStatus'>>;
    readonly shardCount: number;
    readonly transport: string;
  };
  ClusterNode: {
    readonly activeActors: number;
    readonly commandsPerSecond: number;
    readonly id: string;
    readonly lastSeenAt: number;
    readonly roles: ReadonlyArray<string>;
    readonly shards: ReadonlyArray<number>;
    readonly startedAt: number;
  };
  ContinuousBackupStatus: {
    readonly failure?: string | null;
    readonly lagSeconds: number;
    readonly location: string;
  };
  Conversation: {
    readonly archived: boolean;
    readonly deletedAccountMessages: ReadonlyArray<string>;
    readonly group?: Source<'ConversationGroup'> | null;
    readonly id: string;
    readonly isRequest: boolean;
    readonly lastMessage?: Source<'Message'> | null;
    readonly messages: Source<'MessageConnection'>;
    readonly muted: boolean;
    readonly others: ReadonlyArray<Source<'User'>>;
    readonly readMarks: ReadonlyArray<Source<'ReadMark'>>;
    readonly unavailableCount: number;
    readonly unread: number;
    readonly viewerMayWrite: boolean;
    readonly viewerOwnsGroup: boolean;
  };
  ConversationConnection: {
    readonly edges: ReadonlyArray<Source<'ConversationEdge'>>;
    readonly pageInfo: Source<'PageInfo'>;
  };
  ConversationEdge: {
    readonly cursor: string;
    readonly node: Source<'Conversation'>;
  };
  ConversationGroup: {
    readonly name?: string | null;
    readonly nameMessageId?: string | null;
    readonly namedBy?: Source<'User'> | null;
    readonly viewerAllowsRejoin: boolean;
    readonly viewerHasLeft: boolean;
    readonly viewerWasRemoved: boolean;
  };
  ConversationPayload: {
    readonly conversation?: Source<'Conversation'> | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  CustomEmoji: {
    readonly shortcode: string;
    readonly staticUrl: string;
    readonly url: string;
  };
  DefaultQuotePolicyPayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  DeleteAccountPayload: {
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  DeleteMessagePayload: {
    readonly commandId?: string | null;
    readonly deletedId?: string | null;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  DeletePostPayload: {
    readonly commandId?: string | null;
    readonly deletedId?: string | null;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  DeletedChannel: {
    readonly deletedAt: number;
    readonly id: string;
    readonly name: string;
  };
  DomainPolicy: {
    readonly allowList: boolean;
    readonly csv: string;
    readonly rules: ReadonlyArray<Source<'DomainRule'>>;
  };
  DomainPurge: {
    readonly accounts: number;
    readonly domain: string;
    readonly finishedAt?: number | null;
    readonly purgedAccounts: number;
    readonly startedAt: number;
  };
  DomainPurgeImpact: {
    readonly accounts: number;
    readonly follows: number;
    readonly hosts: ReadonlyArray<string>;
    readonly messages: number;
    readonly posts: number;
    readonly reactions: number;
    readonly reports: number;
  };
  DomainRule: {
    readonly comment: string;
    readonly domain: string;
    readonly rejectMedia: boolean;
    readonly rejectReports: boolean;
    readonly severity: DomainSeverity;
  };
  DomainRuleImpact: {
    readonly accounts: number;
    readonly incomingFollows: number;
    readonly outgoingFollows: number;
  };
  Email: {
    readonly address: string;
    readonly language: string;
    readonly refused: boolean;
  };
  EmailDigestsPayload: {
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  EmailUndoLink: {
    readonly address: string;
    readonly expiresAt: number;
  };
  EventRate: {
    readonly amount: number;
    readonly peakPerSecond: number;
    readonly perSecond: number;
    readonly type: string;
  };
  Evidence: {
    readonly channel?: Source<'EvidenceChannel'> | null;
    readonly contentWarning?: string | null;
    readonly createdAt: number;
    readonly data?: object | string | number | boolean | null;
    readonly deleted: boolean;
    readonly edits: ReadonlyArray<Source<'PostVersion'>>;
    readonly erased: boolean;
    readonly handle: string;
    readonly isMessage: boolean;
    readonly isQuote: boolean;
    readonly linkPreview?: Source<'LinkPreview'> | null;
    readonly pictures: ReadonlyArray<Source<'EvidencePicture'>>;
    readonly postId: string;
    readonly removed?: Source<'PostRemoval'> | null;
    readonly text: string;
    readonly url?: string | null;
  };
  EvidenceChannel: {
    readonly access: ChannelAccess;
    readonly id: string;
    readonly name: string;
    readonly status: ChannelStatus;
    readonly url: string;
  };
  EvidencePicture: {
    readonly description?: string | null;
    readonly playback?: Source<'Playback'> | null;
    readonly url: string;
  };
  ExternalUserPayload: {
    readonly created: boolean;
    readonly position?: Position | null;
    readonly user?: Source<'User'> | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  FeedConnection: {
    readonly edges: ReadonlyArray<Source<'FeedEdge'>>;
    readonly pageInfo: Source<'PageInfo'>;
  };
  FeedEdge: {
    readonly cursor: string;
    readonly node: Source<'Post'>;
    readonly reason: FeedReason;
    readonly reasonUser?: Source<'User'> | null;
  };
  FeedEvent: {
    readonly data: object | string | number | boolean;
    readonly externalId?: string | null;
    readonly id: string;
    readonly position: Position;
    readonly redacted: boolean;
    readonly time: number;
    readonly type: string;
    readonly userId: string;
  };
  FileLimits: {
    readonly bytesMax: number;
    readonly mimeTypes: ReadonlyArray<string>;
    readonly secondsMax?: number | null;
  };
  Filter: {
    readonly action: FilterAction;
    readonly contexts: ReadonlyArray<FilterContext>;
    readonly expiresAt?: number | null;
    readonly id: string;
    readonly isMutedWord: boolean;
    readonly keywords: ReadonlyArray<Source<'FilterKeyword'>>;
    readonly title: string;
  };
  FilterKeyword: {
    readonly id: string;
    readonly keyword: string;
    readonly wholeWord: boolean;
  };
  FilterMatch: {
    readonly action: FilterAction;
    readonly contexts: ReadonlyArray<FilterContext>;
    readonly filterId: string;
    readonly keywords: ReadonlyArray<string>;
    readonly title: string;
  };
  FilterPayload: {
    readonly commandId?: string | null;
    readonly filter?: Source<'Filter'> | null;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  Finding: {
    readonly level: FindingLevel;
    readonly text: string;
  };
  Focus: {
    readonly x: number;
    readonly y: number;
  };
  FollowOptions: {
    readonly hideReposts: boolean;
    readonly notify: boolean;
  };
  FollowPayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly user?: Source<'User'> | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
    readonly viewer?: Source<'User'> | null;
  };
  FollowTagPayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  FormerHandle: {
    readonly handle: string;
    readonly isReserved: boolean;
  };
  GiveResetLinkPayload: {
    readonly expiresAt?: number | null;
    readonly url?: string | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  GroupChange: {
    readonly added: ReadonlyArray<Source<'User'>>;
    readonly kind: GroupChangeKind;
    readonly name?: string | null;
    readonly unavailableCount: number;
  };
  GroupPayload: {
    readonly commandId?: string | null;
    readonly conversation?: Source<'Conversation'> | null;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  GroupRemoval: {
    readonly member?: Source<'User'> | null;
  };
  GroupedPost: {
    readonly edge?: Source<'PostEdge'> | null;
    readonly foldedIds: ReadonlyArray<string>;
    readonly node: Source<'Post'>;
    readonly startsGroup: boolean;
  };
  HandleChange: {
    readonly at: number;
    readonly from?: string | null;
    readonly madeBy: HandleChanger;
    readonly operator?: string | null;
    readonly to?: string | null;
  };
  HandleStatus: {
    readonly changesLeft?: number | null;
    readonly formerHandles: ReadonlyArray<Source<'FormerHandle'>>;
    readonly isFederated: boolean;
    readonly nextChangeAt?: number | null;
    readonly permanentHandle?: string | null;
    readonly refusal?: Source<'UserError'> | null;
  };
  Happening: {
    readonly at: number;
    readonly messageId?: string | null;
    readonly messageParameters: ReadonlyArray<Source<'MessageParameter'>>;
    readonly text: string;
  };
  Hashtag: {
    readonly name: string;
    readonly postCount: number;
    readonly tag: string;
  };
  HashtagDay: {
    readonly accountCount: number;
    readonly day: number;
    readonly postCount: number;
  };
  HideAnswersPayload: {
    readonly count: number;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  Invitation: {
    readonly channels: ReadonlyArray<Source<'InvitationChannel'>>;
    readonly code: string;
    readonly createdBy?: string | null;
    readonly expiresAt: number;
    readonly isCodeHidden: boolean;
    readonly note: string;
    readonly url: string;
    readonly used: number;
    readonly usedBy: ReadonlyArray<string>;
    readonly uses: number;
  };
  InvitationChannel: {
    readonly id: string;
    readonly name: string;
  };
  InvitationPayload: {
    readonly invitation: Source<'Invitation'>;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  JoiningPayload: {
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  LikePayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly post?: Source<'Post'> | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
    readonly viewer?: Source<'User'> | null;
  };
  LinkPreview: {
    readonly description: string;
    readonly image?: Source<'Media'> | null;
    readonly siteName: string;
    readonly title: string;
    readonly url: string;
  };
  LinkPreviewsPayload: {
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  List: {
    readonly id: string;
    readonly memberCount: number;
    readonly members: Source<'UserConnection'>;
    readonly replyPolicy: ListReplyPolicy;
    readonly title: string;
  };
  ListPayload: {
    readonly commandId?: string | null;
    readonly list?: Source<'List'> | null;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  LockPayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
    readonly viewer?: Source<'User'> | null;
  };
  LoginLinkPayload: {
    readonly url?: string | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  LogoutPayload: {
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  MachineNode: {
    readonly activeActors: number;
    readonly commandsPerSecond: number;
    readonly id: string;
    readonly lastSeenAt: number;
    readonly name: string;
    readonly phase: string;
    readonly pid?: number | null;
    readonly roles: ReadonlyArray<string>;
    readonly shards: ReadonlyArray<number>;
    readonly startedAt: number;
  };
  MachineRoom: {
    readonly at: number;
    readonly backups?: Source<'BackupStatus'> | null;
    readonly damage?: ReadonlyArray<string> | null;
    readonly findings: ReadonlyArray<Source<'Finding'>>;
    readonly happenings: ReadonlyArray<Source<'Happening'>>;
    readonly history: Source<'ThroughputHistory'>;
    readonly latestStages: ReadonlyArray<Source<'StageTime'>>;
    readonly nodes: ReadonlyArray<Source<'MachineNode'>>;
    readonly pictures: Source<'PictureStatus'>;
    readonly posts: ReadonlyArray<Source<'PostTrace'>>;
    readonly projections?: ReadonlyArray<Source<'ProjectionStatus'>> | null;
    readonly rates: ReadonlyArray<Source<'ActivityRate'>>;
    readonly replay?: Source<'ReplayProgress'> | null;
    readonly stages: ReadonlyArray<Source<'StageTime'>>;
  };
  MailPayload: {
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  MarkNotificationReadPayload: {
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  MarkReadPayload: {
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  Media: {
    readonly animated: boolean;
    readonly blurhash: string;
    readonly description?: string | null;
    readonly focus?: Source<'Focus'> | null;
    readonly height: number;
    readonly id: string;
    readonly loops: boolean;
    readonly playback?: Source<'Playback'> | null;
    readonly previewUrl: string;
    readonly remoteUrl?: string | null;
    readonly sizeKnown: boolean;
    readonly url: string;
    readonly width: number;
  };
  MembersOnlyPayload: {
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  MentionRange: {
    readonly end: number;
    readonly start: number;
    readonly user: Source<'User'>;
  };
  Message: {
    readonly change?: Source<'GroupChange'> | null;
    readonly contentWarning?: string | null;
    readonly conversation: Source<'Conversation'>;
    readonly createdAt: number;
    readonly id: string;
    readonly likeCount: number;
    readonly media: ReadonlyArray<Source<'Media'>>;
    readonly number: string;
    readonly remote?: Source<'RemoteOrigin'> | null;
    readonly removal?: Source<'GroupRemoval'> | null;
    readonly sender: Source<'User'>;
    readonly sensitive: boolean;
    readonly text: string;
    readonly undelivered: ReadonlyArray<Source<'UndeliveredMessage'>>;
    readonly viewerLikes: boolean;
  };
  MessageChange: {
    readonly conversation?: Source<'Conversation'> | null;
    readonly deletedId?: string | null;
    readonly message?: Source<'Message'> | null;
    readonly updated?: Source<'Message'> | null;
  };
  MessageConnection: {
    readonly edges: ReadonlyArray<Source<'MessageEdge'>>;
    readonly pageInfo: Source<'PageInfo'>;
  };
  MessageEdge: {
    readonly cursor: string;
    readonly node: Source<'Message'>;
  };
  MessageParameter: {
    readonly name: string;
    readonly value: string;
  };
  MessagePayload: {
    readonly commandId?: string | null;
    readonly message?: Source<'Message'> | null;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  ModeratedPerson: {
    readonly avatar?: Source<'EvidencePicture'> | null;
    readonly createdAt: number;
    readonly deleted: boolean;
    readonly externalId?: string | null;
    readonly handle: string;
    readonly handleChanges: ReadonlyArray<Source<'HandleChange'>>;
    readonly header?: Source<'EvidencePicture'> | null;
    readonly history: ReadonlyArray<Source<'RecordEntry'>>;
    readonly id: string;
    readonly invitedBy?: string | null;
    readonly lastDecision?: string | null;
    readonly limited: boolean;
    readonly name: string;
    readonly role?: Role | null;
    readonly suspended: boolean;
    readonly viewerMayChangeSuspension: boolean;
  };
  ModeratedPersonConnection: {
    readonly edges: ReadonlyArray<Source<'ModeratedPersonEdge'>>;
    readonly pageInfo: Source<'PageInfo'>;
  };
  ModeratedPersonEdge: {
    readonly cursor: string;
    readonly node: Source<'ModeratedPerson'>;
  };
  Moderation: {
    readonly appeals: ReadonlyArray<Source<'Appeal'>>;
    readonly case?: Source<'Case'> | null;
    readonly cases: ReadonlyArray<Source<'Case'>>;
    readonly channelCase?: Source<'ChannelCase'> | null;
    readonly channelCases: ReadonlyArray<Source<'ChannelCase'>>;
    readonly endedAnnouncements: ReadonlyArray<Source<'Announcement'>>;
    readonly members: Source<'ModeratedPersonConnection'>;
    readonly record: ReadonlyArray<Source<'RecordEntry'>>;
    readonly staff: ReadonlyArray<Source<'ModeratedPerson'>>;
    readonly waiting: number;
  };
  ModerationPayload: {
    readonly commandId?: string | null;
    readonly earlier?: Source<'RecordEntry'> | null;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  MovePayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  Mutation: {
    readonly acceptFollower: Source<'FollowPayload'>;
    readonly acceptMessageRequest: Source<'ConversationPayload'>;
    readonly addAccountAlias: Source<'MovePayload'>;
    readonly addExistingMembers: Source<'ChannelPayload'>;
    readonly addGroupMembers: Source<'GroupPayload'>;
    readonly addPasskey: Source<'WaysInPayload'>;
    readonly addToList: Source<'ListPayload'>;
    readonly allowApp: Source<'AllowAppPayload'>;
    readonly allowGroupRejoin: Source<'ConversationPayload'>;
    readonly answerAppeal: Source<'ModerationPayload'>;
    readonly appeal: Source<'ModerationPayload'>;
    readonly approveApplication: Source<'JoiningPayload'>;
    readonly archiveConversation: Source<'ConversationPayload'>;
    readonly beginPasskey: Source<'PasskeyOptionsPayload'>;
    readonly beginPasskeyLogin: Source<'PasskeyOptionsPayload'>;
    readonly beginPasskeyProof: Source<'PasskeyOptionsPayload'>;
    readonly beginProviderLink: Source<'BeginProviderPayload'>;
    readonly beginProviderLogin: Source<'BeginProviderPayload'>;
    readonly beginProviderProof: Source<'BeginProviderPayload'>;
    readonly block: Source<'BlockPayload'>;
    readonly blockDomain: Source<'BlockDomainPayload'>;
    readonly bookmark: Source<'BookmarkPayload'>;
    readonly cancelAccountMove: Source<'MovePayload'>;
    readonly cancelEmailChange: Source<'MailPayload'>;
    readonly cancelScheduledPost: Source<'ScheduledPostPayload'>;
    readonly changeDomainRules: Source<'ChangeDomainRulesPayload'>;
    readonly changeEmail: Source<'MailPayload'>;
    readonly changeHandle: Source<'ChangeHandlePayload'>;
    readonly changePassword: Source<'SessionPayload'>;
    readonly changePrivacy: Source<'ChangePrivacyPayload'>;
    readonly clearAccountListImport: Source<'AccountListImportPayload'>;
    readonly closePoll: Source<'PostPayload'>;
    readonly confirmEmail: Source<'MailPayload'>;
    readonly createChannel: Source<'ChannelPayload'>;
    readonly createChannelLink: Source<'ChannelLinkPayload'>;
    readonly createFilter: Source<'FilterPayload'>;
    readonly createInvitation: Source<'InvitationPayload'>;
    readonly createList: Source<'ListPayload'>;
    readonly createPost: Source<'PostPayload'>;
    readonly createUserToken: Source<'UserTokenPayload'>;
    readonly decide: Source<'ModerationPayload'>;
    readonly decideChannel: Source<'ModerationPayload'>;
    readonly declineMessageRequest: Source<'ConversationPayload'>;
    readonly deleteAccount: Source<'DeleteAccountPayload'>;
    readonly deleteChannel: Source<'ChannelPayload'>;
    readonly deleteFilter: Source<'FilterPayload'>;
    readonly deleteList: Source<'ListPayload'>;
    readonly deleteMessage: Source<'DeleteMessagePayload'>;
    readonly deletePost: Source<'DeletePostPayload'>;
    readonly deleteRemovedPost: Source<'DeletePostPayload'>;
    readonly deleteSuspendedAccount: Source<'ModerationPayload'>;
    readonly deleteUser: Source<'DeleteAccountPayload'>;
    readonly describeSite: Source<'AboutPayload'>;
    readonly dismissAnnouncement: Source<'AnnouncementPayload'>;
    readonly editAnnouncement: Source<'AnnouncementPayload'>;
    readonly editPost: Source<'PostPayload'>;
    readonly endInvitation: Source<'JoiningPayload'>;
    readonly endSession: Source<'LogoutPayload'>;
    readonly ensureUser: Source<'ExternalUserPayload'>;
    readonly follow: Source<'FollowPayload'>;
    readonly followTag: Source<'FollowTagPayload'>;
    readonly followThread: Source<'PostPayload'>;
    readonly forgetHandle: Source<'UserPayload'>;
    readonly giveResetLink: Source<'GiveResetLinkPayload'>;
    readonly hideAnswer: Source<'PostPayload'>;
    readonly hideAnswersOf: Source<'HideAnswersPayload'>;
    readonly importAccountList: Source<'AccountListImportPayload'>;
    readonly joinByProvider: Source<'SessionPayload'>;
    readonly joinChannel: Source<'ChannelPayload'>;
    readonly joinChannelByLink: Source<'ChannelPayload'>;
    readonly launchTracker: Source<'TrackerPayload'>;
    readonly leaveChannel: Source<'ChannelPayload'>;
    readonly leaveGroup: Source<'GroupPayload'>;
    readonly leaveThread: Source<'PostPayload'>;
    readonly like: Source<'LikePayload'>;
    readonly likeMessage: Source<'MessagePayload'>;
    readonly linkProvider: Source<'WaysInPayload'>;
    readonly linkUser: Source<'ExternalUserPayload'>;
    readonly lockAccount: Source<'LockPayload'>;
    readonly lockThread: Source<'PostPayload'>;
    readonly login: Source<'SessionPayload'>;
    readonly loginByLink: Source<'SessionPayload'>;
    readonly loginByPasskey: Source<'SessionPayload'>;
    readonly loginByProvider: Source<'SessionPayload'>;
    readonly logout: Source<'LogoutPayload'>;
    readonly logoutEverywhere: Source<'LogoutPayload'>;
    readonly lookAtCase: ReadonlyArray<string>;
    readonly makeLoginLink: Source<'LoginLinkPayload'>;
    readonly makeNote: Source<'ModerationPayload'>;
    readonly makeRecoveryCode: Source<'RecoveryCodePayload'>;
    readonly markAllChannelsRead: Source<'MarkReadPayload'>;
    readonly markChannelRead: Source<'ChannelPayload'>;
    readonly markConversationRead: Source<'ConversationPayload'>;
    readonly markNotificationRead: Source<'MarkNotificationReadPayload'>;
    readonly markNotificationsRead: Source<'LogoutPayload'>;
    readonly markPostsRead: Source<'MarkReadPayload'>;
    readonly markStandingRead: Source<'ModerationPayload'>;
    readonly moveAccount: Source<'MovePayload'>;
    readonly mute: Source<'MutePayload'>;
    readonly muteConversation: Source<'ConversationPayload'>;
    readonly muteWord: Source<'MuteWordPayload'>;
    readonly pin: Source<'PostPayload'>;
    readonly pinChannelPost: Source<'ChannelPayload'>;
    readonly proveByPasskey: Source<'WaysInPayload'>;
    readonly proveByPassword: Source<'WaysInPayload'>;
    readonly proveByProvider: Source<'WaysInPayload'>;
    readonly publishAnnouncement: Source<'AnnouncementPayload'>;
    readonly purgeDomain: Source<'PurgeDomainPayload'>;
    readonly recoverAccount: Source<'SessionPayload'>;
    readonly redeemSetupLink: Source<'SessionPayload'>;
    readonly refuseApplication: Source<'JoiningPayload'>;
    readonly refuseApplications: Source<'RefuseApplicationsPayload'>;
    readonly refuseFollower: Source<'FollowPayload'>;
    readonly register: Source<'SessionPayload'>;
    readonly rejoinThread: Source<'PostPayload'>;
    readonly removeAccountAlias: Source<'MovePayload'>;
    readonly removeAnnouncement: Source<'AnnouncementPayload'>;
    readonly removeBookmark: Source<'BookmarkPayload'>;
    readonly removeChannelPost: Source<'DeletePostPayload'>;
    readonly removeEmail: Source<'MailPayload'>;
    readonly removeFollower: Source<'FollowPayload'>;
    readonly removeFromList: Source<'ListPayload'>;
    readonly removeGroupMember: Source<'GroupPayload'>;
    readonly removeLinkPreview: Source<'PostPayload'>;
    readonly removePasskey: Source<'WaysInPayload'>;
    readonly removePassword: Source<'WaysInPayload'>;
    readonly removePost: Source<'DeletePostPayload'>;
    readonly removeTrend: Source<'TrendPayload'>;
    readonly renameGroup: Source<'GroupPayload'>;
    readonly renameList: Source<'ListPayload'>;
    readonly report: Source<'ReportPayload'>;
    readonly repost: Source<'RepostPayload'>;
    readonly requestPasswordReset: Source<'MailPayload'>;
    readonly resetPassword: Source<'SessionPayload'>;
    readonly restorePost: Source<'PostPayload'>;
    readonly restoreTrend: Source<'TrendPayload'>;
    readonly retryDeliveries: Source<'RetryDeliveriesPayload'>;
    readonly revertChannelActions: Source<'RevertChannelActionsPayload'>;
    readonly revokeChannelLink: Source<'ChannelPayload'>;
    readonly revokeHiddenQuotes: Source<'RevokeHiddenQuotesPayload'>;
    readonly revokeQuote: Source<'PostPayload'>;
    readonly schedulePost: Source<'ScheduledPostPayload'>;
    readonly sendMessage: Source<'MessagePayload'>;
    readonly setAccentColor: Source<'AboutPayload'>;
    readonly setChannelCreators: Source<'AboutPayload'>;
    readonly setChannelOptions: Source<'ChannelPayload'>;
    readonly setChannelRole: Source<'ChannelPayload'>;
    readonly setDefaultChannel: Source<'ChannelPayload'>;
    readonly setDefaultQuotePolicy: Source<'DefaultQuotePolicyPayload'>;
    readonly setEmailDigests: Source<'EmailDigestsPayload'>;
    readonly setEmailLanguage: Source<'MailPayload'>;
    readonly setFollowOptions: Source<'FollowPayload'>;
    readonly setHandleChanges: Source<'AboutPayload'>;
    readonly setJoining: Source<'JoiningPayload'>;
    readonly setLinkPreviews: Source<'LinkPreviewsPayload'>;
    readonly setListReplyPolicy: Source<'ListPayload'>;
    readonly setMediaPerPost: Source<'AboutPayload'>;
    readonly setMembersOnly: Source<'MembersOnlyPayload'>;
    readonly setModerator: Source<'ModerationPayload'>;
    readonly setPostLength: Source<'AboutPayload'>;
    readonly setPrivateNote: Source<'PrivateNotePayload'>;
    readonly setQuotePolicy: Source<'PostPayload'>;
    readonly setReactionEmojis: Source<'AboutPayload'>;
    readonly setSiteCover: Source<'AboutPayload'>;
    readonly setSiteLogo: Source<'AboutPayload'>;
    readonly setSmallCommunity: Source<'AboutPayload'>;
    readonly setWhoMayAnswer: Source<'PostPayload'>;
    readonly stopTracker: Source<'TrackerPayload'>;
    readonly subscribeWebPush: Source<'LogoutPayload'>;
    readonly suspendChannel: Source<'ChannelPayload'>;
    readonly transferChannel: Source<'ChannelPayload'>;
    readonly unarchiveConversation: Source<'ConversationPayload'>;
    readonly unblock: Source<'BlockPayload'>;
    readonly unblockDomain: Source<'BlockDomainPayload'>;
    readonly undoEmailChange: Source<'UndoEmailChangePayload'>;
    readonly undoRepost: Source<'RepostPayload'>;
    readonly unfollow: Source<'FollowPayload'>;
    readonly unfollowTag: Source<'FollowTagPayload'>;
    readonly unfollowThread: Source<'PostPayload'>;
    readonly unhideAnswer: Source<'PostPayload'>;
    readonly unlike: Source<'LikePayload'>;
    readonly unlikeMessage: Source<'MessagePayload'>;
    readonly unlinkProvider: Source<'WaysInPayload'>;
    readonly unlockAccount: Source<'LockPayload'>;
    readonly unmute: Source<'MutePayload'>;
    readonly unmuteWord: Source<'MuteWordPayload'>;
    readonly unpin: Source<'PostPayload'>;
    readonly unsubscribeWebPush: Source<'LogoutPayload'>;
    readonly updateChannel: Source<'ChannelPayload'>;
    readonly updateFilter: Source<'FilterPayload'>;
    readonly updateProfile: Source<'UserPayload'>;
    readonly updateScheduledPost: Source<'ScheduledPostPayload'>;
    readonly vote: Source<'PostPayload'>;
  };
  MutePayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly user?: Source<'User'> | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
    readonly viewer?: Source<'User'> | null;
  };
  MuteWordPayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  MutedWord: {
    readonly until?: number | null;
    readonly word: string;
  };
  Newcomer: {
    readonly admitted: boolean;
    readonly application?: string | null;
    readonly handle?: string | null;
    readonly name?: string | null;
    readonly ticket: string;
  };
  Notification: {
    readonly actor: Source<'User'>;
    readonly channel?: Source<'Channel'> | null;
    readonly createdAt: number;
    readonly emoji?: string | null;
    readonly group?: string | null;
    readonly groupId: string;
    readonly id: string;
    readonly isNew: boolean;
    readonly isNewMember: boolean;
    readonly kind: NotificationKind;
    readonly post?: Source<'Post'> | null;
    readonly record?: Source<'NotificationRecord'> | null;
    readonly removal?: Source<'ChannelPostRemoval'> | null;
    readonly thread?: Source<'ThreadActivity'> | null;
  };
  NotificationChange: {
    readonly position: Position;
    readonly unreadGroups: number;
  };
  NotificationConnection: {
    readonly edges: ReadonlyArray<Source<'NotificationEdge'>>;
    readonly pageInfo: Source<'PageInfo'>;
  };
  NotificationEdge: {
    readonly cursor: string;
    readonly node: Source<'Notification'>;
  };
  NotificationGroup: {
    readonly actorCount: number;
    readonly actors: ReadonlyArray<Source<'User'>>;
    readonly count: number;
    readonly id: string;
    readonly isCountCapped: boolean;
    readonly isNew: boolean;
    readonly latest: Source<'Notification'>;
  };
  NotificationGroupConnection: {
    readonly edges: ReadonlyArray<Source<'NotificationGroupEdge'>>;
    readonly pageInfo: Source<'PageInfo'>;
  };
  NotificationGroupEdge: {
    readonly cursor: string;
    readonly node: Source<'NotificationGroup'>;
  };
  NotificationRecord: {
    readonly collection: string;
    readonly data?: object | string | number | boolean | null;
    readonly key: string;
  };
  OwnReport: {
    readonly at: number;
    readonly channel?: Source<'ReportedChannel'> | null;
    readonly handle: string;
    readonly id: string;
    readonly outcome: ReportOutcome;
    readonly reason: string;
  };
  PageInfo: {
    readonly endCursor?: string | null;
    readonly hasNextPage: boolean;
    readonly hasPreviousPage: boolean;
    readonly position: Position;
    readonly startCursor?: string | null;
  };
  Passkey: {
    readonly createdAt: number;
    readonly domain: string;
    readonly id: string;
    readonly name: string;
  };
  PasskeyOptionsPayload: {
    readonly options?: string | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  Peer: {
    readonly accounts: number;
    readonly backlog: number;
    readonly deliveredAt?: number | null;
    readonly failing: boolean;
    readonly host: string;
    readonly lastError?: string | null;
    readonly lastErrorAt?: number | null;
    readonly nextAttemptAt?: number | null;
    readonly suspended: boolean;
  };
  PictureStatus: {
    readonly away?: string | null;
    readonly store?: string | null;
    readonly stored?: Source<'StoredPictures'> | null;
  };
  Playback: {
    readonly seconds: number;
    readonly type: PlaybackType;
    readonly url: string;
  };
  Poll: {
    readonly changeable: boolean;
    readonly changedAfterVoting: boolean;
    readonly ended: boolean;
    readonly endless: boolean;
    readonly endsAt: number;
    readonly multiple: boolean;
    readonly options: ReadonlyArray<Source<'PollOption'>>;
    readonly viewerChoices: ReadonlyArray<number>;
    readonly voterCount: number;
  };
  PollOption: {
    readonly text: string;
    readonly voteCount?: number | null;
  };
  Post: {
    readonly author: Source<'User'>;
    readonly backfill?: Source<'Backfill'> | null;
    readonly channel?: Source<'Channel'> | null;
    readonly contentWarning?: string | null;
    readonly createdAt: number;
    readonly data?: object | string | number | boolean | null;
    readonly editedAt?: number | null;
    readonly edits: ReadonlyArray<Source<'PostVersion'>>;
    readonly externalId?: string | null;
    readonly hashtags: ReadonlyArray<string>;
    readonly id: string;
    readonly inReplyTo?: Source<'Post'> | null;
    readonly isReply: boolean;
    readonly language?: string | null;
    readonly likeCount: number;
    readonly likedBy: Source<'UserConnection'>;
    readonly line: Source<'ThreadLine'>;
    readonly linesAbove: ReadonlyArray<Source<'ThreadLine'>>;
    readonly linesBelow: ReadonlyArray<Source<'ThreadLine'>>;
    readonly linkPreview?: Source<'LinkPreview'> | null;
    readonly media: ReadonlyArray<Source<'Media'>>;
    readonly mentionRanges: ReadonlyArray<Source<'MentionRange'>>;
    readonly mentions: ReadonlyArray<Source<'User'>>;
    readonly othersInTalk: ReadonlyArray<Source<'User'>>;
    readonly pinned: boolean;
    readonly poll?: Source<'Poll'> | null;
    readonly quote?: Source<'Quote'> | null;
    readonly quoteCount: number;
    readonly quotePolicy: QuotePolicy;
    readonly quotes: Source<'PostConnection'>;
    readonly reactions: ReadonlyArray<Source<'ReactionCount'>>;
    readonly remote?: Source<'RemoteOrigin'> | null;
    readonly replies: Source<'PostConnection'>;
    readonly replyCount: number;
    readonly repostCount: number;
    readonly repostedBy: Source<'UserConnection'>;
    readonly sensitive: boolean;
    readonly text: string;
    readonly threadActivity?: Source<'ThreadActivity'> | null;
    readonly threadId: string;
    readonly threadLocked: boolean;
    readonly to: ReadonlyArray<Source<'User'>>;
    readonly topics: ReadonlyArray<string>;
    readonly url: string;
    readonly viewerBeganThread: boolean;
    readonly viewerBookmarked: boolean;
    readonly viewerCanLockThread: boolean;
    readonly viewerCanQuote: boolean;
    readonly viewerFilters: ReadonlyArray<Source<'FilterMatch'>>;
    readonly viewerFollowsThread: boolean;
    readonly viewerForbiddenInteractions: ReadonlyArray<Interaction>;
    readonly viewerInThread: boolean;
    readonly viewerLeftThread: boolean;
    readonly viewerLikes: boolean;
    readonly viewerMayAnswer: boolean;
    readonly viewerMutedWords: ReadonlyArray<string>;
    readonly viewerReaction?: string | null;
    readonly viewerReposted: boolean;
    readonly visibility: PostVisibility;
    readonly whoMayAnswer: WhoMayAnswer;
  };
  PostAdded: {
    readonly edge: Source<'PostEdge'>;
    readonly position: Position;
  };
  PostConnection: {
    readonly edges: ReadonlyArray<Source<'PostEdge'>>;
    readonly grouped: ReadonlyArray<Source<'GroupedPost'>>;
    readonly pageInfo: Source<'PageInfo'>;
  };
  PostEdge: {
    readonly cursor: string;
    readonly node: Source<'Post'>;
    readonly repostedBy?: Source<'User'> | null;
  };
  PostPayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly post?: Source<'Post'> | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  PostRemoval: {
    readonly id: string;
    readonly isKeptForAppeal: boolean;
    readonly removedAt: number;
    readonly removedBy: RemovalAuthority;
    readonly restorableUntil: number;
    readonly viewerCanDelete: boolean;
    readonly viewerCanRestore: boolean;
  };
  PostRemoved: {
    readonly cursor: string;
    readonly id: string;
    readonly position: Position;
  };
  PostState: {
    readonly id: string;
    readonly post?: Source<'Post'> | null;
  };
  PostTrace: {
    readonly committedAt: number;
    readonly createdAt: number;
    readonly post?: Source<'Post'> | null;
    readonly projectedAt: number;
    readonly pushedAt: number;
  };
  PostVersion: {
    readonly contentWarning?: string | null;
    readonly createdAt: number;
    readonly data?: object | string | number | boolean | null;
    readonly language?: string | null;
    readonly media: ReadonlyArray<Source<'Media'>>;
    readonly pollOptions: ReadonlyArray<string>;
    readonly removedMediaCount: number;
    readonly sensitive: boolean;
    readonly text: string;
  };
  Privacy: {
    readonly hidesReadMarks: boolean;
    readonly indexable: boolean;
    readonly localOnly: boolean;
    readonly notSuggested: boolean;
    readonly strangersApart: boolean;
  };
  PrivateNotePayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly user?: Source<'User'> | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  ProfileField: {
    readonly name: string;
    readonly value: string;
  };
  ProjectionStatus: {
    readonly eventsPerSecond: number;
    readonly lagEvents: number;
    readonly name: string;
    readonly position?: Position | null;
    readonly rebuilding: boolean;
    readonly stoppedBy?: string | null;
  };
  PurgeDomainPayload: {
    readonly impact?: Source<'DomainPurgeImpact'> | null;
    readonly suspended?: boolean | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  Query: {
    readonly about: Source<'About'>;
    readonly accountAliases: ReadonlyArray<Source<'AccountAlias'>>;
    readonly accountLink?: Source<'AccountLink'> | null;
    readonly accountListImport?: Source<'AccountListImport'> | null;
    readonly announcements: ReadonlyArray<Source<'Announcement'>>;
    readonly appRequest: Source<'AppRequest'>;
    readonly applicationCount: number;
    readonly applications: ReadonlyArray<Source<'Application'>>;
    readonly backfill?: Source<'Backfill'> | null;
    readonly blockedDomains: ReadonlyArray<string>;
    readonly blockedUsers: Source<'UserConnection'>;
    readonly bookmarkedPosts: Source<'PostConnection'>;
    readonly channel?: Source<'Channel'> | null;
    readonly channelLink?: Source<'ChannelLinkPreview'> | null;
    readonly channels: Source<'ChannelConnection'>;
    readonly cluster: Source<'Cluster'>;
    readonly conversation?: Source<'Conversation'> | null;
    readonly conversations: Source<'ConversationConnection'>;
    readonly defaultQuotePolicy: QuotePolicy;
    readonly deletedChannels: ReadonlyArray<Source<'DeletedChannel'>>;
    readonly directory: Source<'UserConnection'>;
    readonly domainPolicy: Source<'DomainPolicy'>;
    readonly domainPurges: ReadonlyArray<Source<'DomainPurge'>>;
    readonly email?: Source<'Email'> | null;
    readonly emailDigests: boolean;
    readonly emailDigestsIncludeChannels: boolean;
    readonly feed: Source<'FeedConnection'>;
    readonly filters: ReadonlyArray<Source<'Filter'>>;
    readonly followRequests: Source<'UserConnection'>;
    readonly followedTags: ReadonlyArray<string>;
    readonly followedTopics: ReadonlyArray<string>;
    readonly followsTag: boolean;
    readonly handleStatus: Source<'HandleStatus'>;
    readonly hashtagTimeline: Source<'PostConnection'>;
    readonly homeBackfill?: Source<'Backfill'> | null;
    readonly homeTimeline: Source<'PostConnection'>;
    readonly identityProvider?: string | null;
    readonly invitationChannels: ReadonlyArray<Source<'InvitationChannel'>>;
    readonly invitationValid: boolean;
    readonly invitations: ReadonlyArray<Source<'Invitation'>>;
    readonly inviterName?: string | null;
    readonly likedPosts: Source<'PostConnection'>;
    readonly list?: Source<'List'> | null;
    readonly listTimeline: Source<'PostConnection'>;
    readonly lists: ReadonlyArray<Source<'List'>>;
    readonly machineRoom: Source<'MachineRoom'>;
    readonly mayCreateChannels: boolean;
    readonly message?: Source<'Message'> | null;
    readonly moderation: Source<'Moderation'>;
    readonly mutedUsers: Source<'UserConnection'>;
    readonly mutedWords: ReadonlyArray<Source<'MutedWord'>>;
    readonly node?: Node | null;
    readonly notificationGroups: Source<'NotificationGroupConnection'>;
    readonly notifications: Source<'NotificationConnection'>;
    readonly notificationsReadUpTo: Position;
    readonly ownChannelPosts: Source<'PostConnection'>;
    readonly peers: ReadonlyArray<Source<'Peer'>>;
    readonly pendingChannelCount: number;
    readonly post?: Source<'Post'> | null;
    readonly postByExternalId?: Source<'Post'> | null;
    readonly postByUrl?: Source<'Post'> | null;
    readonly posts: ReadonlyArray<Source<'Post'> | null>;
    readonly postsByExternalId: ReadonlyArray<Source<'Post'> | null>;
    readonly privacy: Source<'Privacy'>;
    readonly publicTimeline: Source<'PostConnection'>;
    readonly removedPost?: Source<'RemovedPost'> | null;
    readonly removedPosts: Source<'RemovedPostConnection'>;
    readonly removedTrends: ReadonlyArray<Source<'RemovedTrend'>>;
    readonly resolve: Source<'Resolved'>;
    readonly restoredChannels?: Source<'RestoredChannels'> | null;
    readonly scheduledPosts: ReadonlyArray<Source<'ScheduledPost'>>;
    readonly search: Source<'SearchConnection'>;
    readonly sendsMail: boolean;
    readonly serverBudgets: ReadonlyArray<Source<'ServerBudget'>>;
    readonly sessions: ReadonlyArray<Source<'Session'>>;
    readonly setupLink: SetupLinkState;
    readonly staff: ReadonlyArray<Source<'User'>>;
    readonly standing: Source<'Standing'>;
    readonly statistics: Source<'Statistics'>;
    readonly storageUse: Source<'StorageUse'>;
    readonly suggestions: ReadonlyArray<Source<'Suggestion'>>;
    readonly suspendedAccount?: Source<'SuspendedAccount'> | null;
    readonly suspendedAccounts: ReadonlyArray<Source<'SuspendedAccount'>>;
    readonly tracker?: Source<'Tracker'> | null;
    readonly trackers: Source<'TrackerConnection'>;
    readonly trendingHashtags: ReadonlyArray<Source<'TrendingHashtag'>>;
    readonly trendingPosts: ReadonlyArray<Source<'Post'>>;
    readonly unconfirmedEmail?: Source<'Email'> | null;
    readonly unreadConversations: number;
    readonly unreadNotificationGroups: number;
    readonly unreadNotifications: number;
    readonly unreadStanding: number;
    readonly uploadLimits: Source<'UploadLimits'>;
    readonly user?: Source<'User'> | null;
    readonly userByExternalId?: Source<'User'> | null;
    readonly viewer?: Source<'User'> | null;
    readonly viewerRole?: Role | null;
    readonly waysIn: Source<'WaysIn'>;
    readonly webPushKey: string;
  };
  Quote: {
    readonly post?: Source<'Post'> | null;
    readonly state: QuoteState;
  };
  ReactionCount: {
    readonly count: number;
    readonly emoji: string;
  };
  ReadMark: {
    readonly upTo: string;
    readonly user: Source<'User'>;
  };
  ReadNotifications: {
    readonly ids: ReadonlyArray<string>;
    readonly unread: number;
    readonly upTo: Position;
  };
  RecordEntry: {
    readonly appeal?: AppealState | null;
    readonly appealDeadline?: number | null;
    readonly appealable: boolean;
    readonly at: number;
    readonly by?: string | null;
    readonly byServerKey: boolean;
    readonly channel?: Source<'ChannelAction'> | null;
    readonly decisionId?: string | null;
    readonly handle: string;
    readonly id: string;
    readonly isStrike: boolean;
    readonly kind: RecordKind;
    readonly measures: ReadonlyArray<Measure>;
    readonly people?: number | null;
    readonly post?: Source<'Evidence'> | null;
    readonly profiles: ReadonlyArray<Source<'ReportedProfile'>>;
    readonly rule: string;
    readonly until?: number | null;
    readonly userId?: string | null;
    readonly words: string;
  };
  RecordPayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  RecoveryCodePayload: {
    readonly code?: string | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  RefuseApplicationsPayload: {
    readonly count: number;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  RemoteOrigin: {
    readonly emojis: ReadonlyArray<Source<'CustomEmoji'>>;
    readonly uri: string;
    readonly url: string;
  };
  RemovedPost: {
    readonly attachments: number;
    readonly author?: Source<'User'> | null;
    readonly channel?: Source<'Channel'> | null;
    readonly contentWarning?: string | null;
    readonly createdAt: number;
    readonly data?: object | string | number | boolean | null;
    readonly id: string;
    readonly isEarlierVersion: boolean;
    readonly isKeptForAppeal: boolean;
    readonly media: ReadonlyArray<Source<'EvidencePicture'>>;
    readonly pollOptions: ReadonlyArray<string>;
    readonly reason?: string | null;
    readonly removedAt: number;
    readonly removedBy: RemovalAuthority;
    readonly restorableUntil: number;
    readonly sensitive: boolean;
    readonly text: string;
    readonly viewerCanDelete: boolean;
    readonly viewerCanRestore: boolean;
  };
  RemovedPostConnection: {
    readonly edges: ReadonlyArray<Source<'RemovedPostEdge'>>;
    readonly pageInfo: Source<'PageInfo'>;
  };
  RemovedPostEdge: {
    readonly cursor: string;
    readonly node: Source<'RemovedPost'>;
  };
  RemovedTrend: {
    readonly post?: Source<'Post'> | null;
    readonly tag?: string | null;
  };
  ReplayProgress: {
    readonly done: number;
    readonly total: number;
  };
  Report: {
    readonly at: number;
    readonly by?: string | null;
    readonly id: string;
    readonly invitedBy?: string | null;
    readonly reason: string;
  };
  ReportPayload: {
    readonly commandId?: string | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  ReportedChannel: {
    readonly id: string;
    readonly name: string;
  };
  ReportedProfile: {
    readonly avatar?: Source<'EvidencePicture'> | null;
    readonly bio: string;
    readonly fields: ReadonlyArray<Source<'ProfileField'>>;
    readonly header?: Source<'EvidencePicture'> | null;
    readonly name: string;
  };
  RepostPayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly post?: Source<'Post'> | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
    readonly viewer?: Source<'User'> | null;
  };
  Resolved: {
    readonly post?: Source<'Post'> | null;
    readonly user?: Source<'User'> | null;
  };
  RestoredChannels: {
    readonly channels: ReadonlyArray<Source<'Channel'>>;
    readonly restoredAt: number;
  };
  RetryDeliveriesPayload: {
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  RevertChannelActionsPayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly revert?: Source<'ChannelRevert'> | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  RevokeHiddenQuotesPayload: {
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  Run: {
    readonly amount: number;
    readonly byType: ReadonlyArray<Source<'EventRate'>>;
    readonly elapsedSeconds: number;
    readonly endedAt?: number | null;
    readonly id: string;
    readonly label?: string | null;
    readonly speed: number;
    readonly startedAt: number;
  };
  RunConnection: {
    readonly edges: ReadonlyArray<Source<'RunEdge'>>;
    readonly pageInfo: Source<'PageInfo'>;
  };
  RunEdge: {
    readonly cursor: string;
    readonly node: Source<'Run'>;
  };
  ScheduledPoll: {
    readonly changeable: boolean;
    readonly hidesTotals: boolean;
    readonly multiple: boolean;
    readonly options: ReadonlyArray<string>;
    readonly seconds: number;
  };
  ScheduledPost: {
    readonly channel?: Source<'Channel'> | null;
    readonly contentWarning?: string | null;
    readonly failure?: Source<'UserError'> | null;
    readonly id: string;
    readonly inReplyTo?: Source<'Post'> | null;
    readonly media: ReadonlyArray<Source<'Media'>>;
    readonly poll?: Source<'ScheduledPoll'> | null;
    readonly pollOptions: ReadonlyArray<string>;
    readonly quotedPost?: Source<'Post'> | null;
    readonly scheduledAt: number;
    readonly text: string;
    readonly visibility: PostVisibility;
  };
  ScheduledPostPayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly scheduledPost?: Source<'ScheduledPost'> | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  SearchConnection: {
    readonly edges: ReadonlyArray<Source<'SearchEdge'>>;
    readonly pageInfo: Source<'PageInfo'>;
  };
  SearchEdge: {
    readonly cursor: string;
    readonly node: SearchResult;
  };
  ServerBudget: {
    readonly domain: string;
    readonly kind: ServerBudgetKind;
    readonly resetsAt: number;
    readonly size: number;
    readonly used: number;
    readonly usedUp: boolean;
  };
  Session: {
    readonly app?: Source<'App'> | null;
    readonly createdAt: number;
    readonly current: boolean;
    readonly device?: string | null;
    readonly id: string;
    readonly lastUsedAt: number;
  };
  SessionPayload: {
    readonly expiresAt?: number | null;
    readonly logoutUrl?: string | null;
    readonly newcomer?: Source<'Newcomer'> | null;
    readonly pass?: string | null;
    readonly position?: Position | null;
    readonly token?: string | null;
    readonly user?: Source<'User'> | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  StageTime: {
    readonly medianMs?: number | null;
    readonly slowMs?: number | null;
    readonly stage: string;
  };
  Standing: {
    readonly handle: string;
    readonly history: ReadonlyArray<Source<'RecordEntry'>>;
    readonly id: string;
    readonly limited: boolean;
    readonly reports: ReadonlyArray<Source<'OwnReport'>>;
    readonly suspended: boolean;
    readonly unread: ReadonlyArray<Source<'RecordEntry'>>;
  };
  StandingChange: {
    readonly unread: number;
  };
  Statistics: {
    readonly amount: number;
    readonly elapsedSeconds: number;
    readonly runs: Source<'RunConnection'>;
    readonly speed: number;
  };
  StorageUse: {
    readonly bytes: number;
    readonly bytesMax?: number | null;
  };
  StoredPictures: {
    readonly bytes: number;
    readonly count: number;
  };
  Subscription: {
    readonly announcementChanges: Source<'AnnouncementChange'>;
    readonly channelActivity: Source<'ChannelActivityChange'>;
    readonly channelTimeline: Source<'PostEdge'>;
    readonly events: Source<'FeedEvent'>;
    readonly hashtagTimeline: Source<'PostEdge'>;
    readonly homeTimeline: Source<'PostEdge'>;
    readonly homeTimelineChanges: TimelineChange;
    readonly listTimeline: Source<'PostEdge'>;
    readonly messageChanges: Source<'MessageChange'>;
    readonly notificationChanges: Source<'NotificationChange'>;
    readonly notifications: Source<'NotificationEdge'>;
    readonly postChanges: Source<'Post'>;
    readonly postStates: ReadonlyArray<Source<'PostState'>>;
    readonly publicTimeline: Source<'PostEdge'>;
    readonly readNotifications: Source<'ReadNotifications'>;
    readonly standingChanges: Source<'StandingChange'>;
    readonly threadChanges: Source<'ThreadChange'>;
    readonly throughput: Source<'ThroughputSample'>;
    readonly trackedMessages: Source<'TrackedMessageEdge'>;
    readonly userTimeline: Source<'PostEdge'>;
  };
  Suggestion: {
    readonly followedBy: ReadonlyArray<Source<'User'>>;
    readonly source: SuggestionSource;
    readonly user: Source<'User'>;
  };
  SuspendedAccount: {
    readonly followsViewer: boolean;
    readonly handle: string;
    readonly id: string;
    readonly privateNote?: string | null;
    readonly requestedViewer: boolean;
    readonly viewerBlocks: boolean;
    readonly viewerFollows: boolean;
    readonly viewerMutes: boolean;
    readonly viewerRequested: boolean;
  };
  ThreadActivity: {
    readonly firstPost?: Source<'Post'> | null;
    readonly firstUnreadReply?: Source<'Post'> | null;
    readonly isLocked: boolean;
    readonly isUnread: boolean;
    readonly replyCount: number;
    readonly threadId: string;
    readonly unreadReplyIds: ReadonlyArray<string>;
  };
  ThreadChange: {
    readonly line?: Source<'ThreadLine'> | null;
    readonly position: Position;
  };
  ThreadLine: {
    readonly deleted: boolean;
    readonly hidden: boolean;
    readonly id: string;
    readonly parentId?: string | null;
    readonly post?: Source<'Post'> | null;
    readonly removedPost?: Source<'RemovedPost'> | null;
    readonly viewerMayHide: boolean;
    readonly viewerMayUnhide: boolean;
  };
  ThroughputHistory: {
    readonly commands: ReadonlyArray<number>;
    readonly events: ReadonlyArray<number>;
    readonly projected: ReadonlyArray<number>;
    readonly pushed: ReadonlyArray<number>;
  };
  ThroughputSample: {
    readonly at: number;
    readonly byType: ReadonlyArray<Source<'EventRate'>>;
    readonly commandsPerSecond: number;
    readonly eventsPerSecond: number;
    readonly projectedPerSecond: number;
    readonly pushedPerSecond: number;
    readonly windowMs: number;
  };
  TimelineReset: {
    readonly position: Position;
  };
  TrackedMessage: {
    readonly authorId: string;
    readonly authorName: string;
    readonly createdAt: number;
    readonly id: string;
    readonly post?: Source<'Post'> | null;
    readonly text: string;
  };
  TrackedMessageConnection: {
    readonly edges: ReadonlyArray<Source<'TrackedMessageEdge'>>;
    readonly pageInfo: Source<'PageInfo'>;
  };
  TrackedMessageEdge: {
    readonly cursor: string;
    readonly node: Source<'TrackedMessage'>;
  };
  Tracker: {
    readonly amount: number;
    readonly dropped: number;
    readonly elapsedSeconds: number;
    readonly endpoint?: string | null;
    readonly id: string;
    readonly launchedAt: number;
    readonly messages: Source<'TrackedMessageConnection'>;
    readonly seen: number;
    readonly source: TrackerSource;
    readonly speed: number;
    readonly stoppedAt?: number | null;
    readonly track: ReadonlyArray<string>;
  };
  TrackerConnection: {
    readonly edges: ReadonlyArray<Source<'TrackerEdge'>>;
    readonly pageInfo: Source<'PageInfo'>;
  };
  TrackerEdge: {
    readonly cursor: string;
    readonly node: Source<'Tracker'>;
  };
  TrackerPayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly tracker?: Source<'Tracker'> | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  TrendPayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  TrendingHashtag: {
    readonly accountCount: number;
    readonly history: ReadonlyArray<Source<'HashtagDay'>>;
    readonly name: string;
    readonly tag: string;
  };
  UndeliveredMessage: {
    readonly host: string;
    readonly retrying: boolean;
  };
  UndoEmailChangePayload: {
    readonly resetToken?: string | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  UploadLimits: {
    readonly audio?: Source<'FileLimits'> | null;
    readonly image: Source<'FileLimits'>;
    readonly video?: Source<'FileLimits'> | null;
  };
  User: {
    readonly avatar?: Source<'Media'> | null;
    readonly backfill?: Source<'Backfill'> | null;
    readonly bio: string;
    readonly bot: boolean;
    readonly createdAt: number;
    readonly data?: object | string | number | boolean | null;
    readonly externalId?: string | null;
    readonly fediverseAddress?: string | null;
    readonly fields: ReadonlyArray<Source<'ProfileField'>>;
    readonly followerCount: number;
    readonly followers: Source<'UserConnection'>;
    readonly following: Source<'UserConnection'>;
    readonly followingCount: number;
    readonly followsViewer: boolean;
    readonly handle: string;
    readonly header?: Source<'Media'> | null;
    readonly id: string;
    readonly locked: boolean;
    readonly movedTo?: Source<'User'> | null;
    readonly name: string;
    readonly pinnedPosts: ReadonlyArray<Source<'Post'>>;
    readonly postCount: number;
    readonly posts: Source<'PostConnection'>;
    readonly privateNote?: string | null;
    readonly remote?: Source<'RemoteOrigin'> | null;
    readonly requestedViewer: boolean;
    readonly staffRole?: Role | null;
    readonly url: string;
    readonly viewerBlocks: boolean;
    readonly viewerBlocksDomain: boolean;
    readonly viewerFollowOptions?: Source<'FollowOptions'> | null;
    readonly viewerFollows: boolean;
    readonly viewerMutes: boolean;
    readonly viewerMutesUntil?: number | null;
    readonly viewerRequested: boolean;
  };
  UserConnection: {
    readonly edges: ReadonlyArray<Source<'UserEdge'>>;
    readonly pageInfo: Source<'PageInfo'>;
  };
  UserEdge: {
    readonly cursor: string;
    readonly followedAt?: number | null;
    readonly node: Source<'User'>;
  };
  UserError: {
    readonly code: string;
    readonly field?: ReadonlyArray<string> | null;
    readonly message: string;
    readonly messageId?: string | null;
    readonly messageParameters: ReadonlyArray<Source<'MessageParameter'>>;
  };
  UserPayload: {
    readonly commandId?: string | null;
    readonly position?: Position | null;
    readonly user?: Source<'User'> | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  UserTokenPayload: {
    readonly expiresAt?: number | null;
    readonly pass?: string | null;
    readonly token?: string | null;
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
  WaysIn: {
    readonly emailUndoLinks: ReadonlyArray<Source<'EmailUndoLink'>>;
    readonly needsRecoveryCode: boolean;
    readonly passkeys: ReadonlyArray<Source<'Passkey'>>;
    readonly password: boolean;
    readonly provider: boolean;
    readonly recoveryCodeMadeAt?: number | null;
  };
  WaysInPayload: {
    readonly userErrors: ReadonlyArray<Source<'UserError'>>;
  };
}

export interface FieldArguments {
  'Channel.log': {
    readonly by?: string | null;
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
  };
  'Channel.members': {
    readonly role: ChannelRole | null;
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
  };
  'Channel.pinnedPosts': {
    readonly first: number | null;
  };
  'Channel.posts': {
    readonly replies: boolean | null;
    readonly onlyMedia: boolean | null;
    readonly topic?: string | null;
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
  };
  'Channel.revertPreview': {
    readonly manager: string;
    readonly since: number;
    readonly includeAdmissions?: boolean | null;
  };
  'Channel.rolesOf': {
    readonly users: ReadonlyArray<string>;
  };
  'ChannelActivity.unreadCount': {
    readonly includeReplies: boolean | null;
  };
  'Conversation.messages': {
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
  };
  'Conversation.others': {
    readonly first?: number | null;
  };
  'DomainPolicy.csv': {
    readonly allowed: boolean;
  };
  'DomainPolicy.rules': {
    readonly search: string;
  };
  'List.members': {
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
  };
  'Moderation.appeals': {
    readonly first: number | null;
    readonly includeChannels: boolean | null;
  };
  'Moderation.case': {
    readonly handle: string;
    readonly postId?: string | null;
  };
  'Moderation.cases': {
    readonly first: number | null;
  };
  'Moderation.channelCase': {
    readonly id: string;
  };
  'Moderation.channelCases': {
    readonly first: number | null;
  };
  'Moderation.members': {
    readonly text?: string | null;
    readonly state?: MemberState | null;
    readonly role?: MemberRole | null;
    readonly joinedAfter?: number | null;
    readonly joinedBefore?: number | null;
    readonly invitedBy?: string | null;
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
  };
  'Moderation.record': {
    readonly first: number | null;
    readonly after?: string | null;
    readonly includeChannels: boolean | null;
  };
  'Moderation.waiting': {
    readonly includeChannels: boolean | null;
  };
  'Mutation.acceptFollower': {
    readonly input: FollowInput;
  };
  'Mutation.acceptMessageRequest': {
    readonly id: string;
  };
  'Mutation.addAccountAlias': {
    readonly input: AddAccountAliasInput;
  };
  'Mutation.addExistingMembers': {
    readonly input: AddExistingMembersInput;
  };
  'Mutation.addGroupMembers': {
    readonly input: AddGroupMembersInput;
  };
  'Mutation.addPasskey': {
    readonly input: AddPasskeyInput;
  };
  'Mutation.addToList': {
    readonly input: ListMemberInput;
  };
  'Mutation.allowApp': {
    readonly input: AllowAppInput;
  };
  'Mutation.allowGroupRejoin': {
    readonly id: string;
    readonly allowed: boolean;
  };
  'Mutation.answerAppeal': {
    readonly input: AnswerAppealInput;
  };
  'Mutation.appeal': {
    readonly input: AppealInput;
  };
  'Mutation.approveApplication': {
    readonly id: string;
  };
  'Mutation.archiveConversation': {
    readonly input: ConversationInput;
  };
  'Mutation.beginProviderLink': {
    readonly input: BeginProviderInput;
  };
  'Mutation.beginProviderLogin': {
    readonly input: BeginProviderInput;
  };
  'Mutation.beginProviderProof': {
    readonly input: BeginProviderInput;
  };
  'Mutation.block': {
    readonly input: BlockInput;
  };
  'Mutation.blockDomain': {
    readonly input: BlockDomainInput;
  };
  'Mutation.bookmark': {
    readonly input: BookmarkInput;
  };
  'Mutation.cancelAccountMove': {
    readonly input: CancelAccountMoveInput;
  };
  'Mutation.cancelScheduledPost': {
    readonly input: CancelScheduledPostInput;
  };
  'Mutation.changeDomainRules': {
    readonly input: ChangeDomainRulesInput;
  };
  'Mutation.changeEmail': {
    readonly input: ChangeEmailInput;
  };
  'Mutation.changeHandle': {
    readonly input: ChangeHandleInput;
  };
  'Mutation.changePassword': {
    readonly input: ChangePasswordInput;
  };
  'Mutation.changePrivacy': {
    readonly input: ChangePrivacyInput;
  };
  'Mutation.closePoll': {
    readonly input: ClosePollInput;
  };
  'Mutation.confirmEmail': {
    readonly input: AccountLinkInput;
  };
  'Mutation.createChannel': {
    readonly input: CreateChannelInput;
  };
  'Mutation.createChannelLink': {
    readonly input: CreateChannelLinkInput;
  };
  'Mutation.createFilter': {
    readonly input: CreateFilterInput;
  };
  'Mutation.createInvitation': {
    readonly input: CreateInvitationInput;
  };
  'Mutation.createList': {
    readonly input: CreateListInput;
  };
  'Mutation.createPost': {
    readonly input: CreatePostInput;
  };
  'Mutation.createUserToken': {
    readonly input: CreateUserTokenInput;
  };
  'Mutation.decide': {
    readonly input: DecideInput;
  };
  'Mutation.decideChannel': {
    readonly input: DecideChannelInput;
  };
  'Mutation.declineMessageRequest': {
    readonly id: string;
  };
  'Mutation.deleteAccount': {
    readonly input: DeleteAccountInput;
  };
  'Mutation.deleteChannel': {
    readonly input: ChannelInput;
  };
  'Mutation.deleteFilter': {
    readonly input: DeleteFilterInput;
  };
  'Mutation.deleteList': {
    readonly input: DeleteListInput;
  };
  'Mutation.deleteMessage': {
    readonly input: DeleteMessageInput;
  };
  'Mutation.deletePost': {
    readonly input: DeletePostInput;
  };
  'Mutation.deleteRemovedPost': {
    readonly input: DeletePostInput;
  };
  'Mutation.deleteSuspendedAccount': {
    readonly input: DeleteSuspendedAccountInput;
  };
  'Mutation.deleteUser': {
    readonly input: DeleteUserInput;
  };
  'Mutation.describeSite': {
    readonly input: DescribeSiteInput;
  };
  'Mutation.dismissAnnouncement': {
    readonly input: DismissAnnouncementInput;
  };
  'Mutation.editAnnouncement': {
    readonly input: EditAnnouncementInput;
  };
  'Mutation.editPost': {
    readonly input: EditPostInput;
  };
  'Mutation.endInvitation': {
    readonly code: string;
  };
  'Mutation.endSession': {
    readonly id: string;
  };
  'Mutation.ensureUser': {
    readonly input: EnsureUserInput;
  };
  'Mutation.follow': {
    readonly input: FollowInput;
  };
  'Mutation.followTag': {
    readonly input: FollowTagInput;
  };
  'Mutation.followThread': {
    readonly input: ThreadInput;
  };
  'Mutation.forgetHandle': {
    readonly input: ForgetHandleInput;
  };
  'Mutation.giveResetLink': {
    readonly input: GiveResetLinkInput;
  };
  'Mutation.hideAnswer': {
    readonly input: ThreadInput;
  };
  'Mutation.hideAnswersOf': {
    readonly handle: string;
  };
  'Mutation.importAccountList': {
    readonly input: ImportAccountListInput;
  };
  'Mutation.joinByProvider': {
    readonly input: JoinByProviderInput;
  };
  'Mutation.joinChannel': {
    readonly input: ChannelInput;
  };
  'Mutation.joinChannelByLink': {
    readonly input: JoinChannelByLinkInput;
  };
  'Mutation.launchTracker': {
    readonly input: LaunchTrackerInput;
  };
  'Mutation.leaveChannel': {
    readonly input: ChannelInput;
  };
  'Mutation.leaveGroup': {
    readonly input: LeaveGroupInput;
  };
  'Mutation.leaveThread': {
    readonly input: ThreadInput;
  };
  'Mutation.like': {
    readonly input: LikeInput;
  };
  'Mutation.likeMessage': {
    readonly input: LikeMessageInput;
  };
  'Mutation.linkProvider': {
    readonly input: ProviderAnswerInput;
  };
  'Mutation.linkUser': {
    readonly input: LinkUserInput;
  };
  'Mutation.lockAccount': {
    readonly input?: LockInput | null;
  };
  'Mutation.lockThread': {
    readonly input: LockThreadInput;
  };
  'Mutation.login': {
    readonly input: LoginInput;
  };
  'Mutation.loginByLink': {
    readonly input: LoginByLinkInput;
  };
  'Mutation.loginByPasskey': {
    readonly input: PasskeyInput;
  };
  'Mutation.loginByProvider': {
    readonly input: ProviderAnswerInput;
  };
  'Mutation.lookAtCase': {
    readonly handle: string;
    readonly postId?: string | null;
  };
  'Mutation.makeNote': {
    readonly input: MakeNoteInput;
  };
  'Mutation.markChannelRead': {
    readonly input: MarkChannelReadInput;
  };
  'Mutation.markConversationRead': {
    readonly input: ConversationInput;
  };
  'Mutation.markNotificationRead': {
    readonly id: string;
  };
  'Mutation.markNotificationsRead': {
    readonly upTo: string;
  };
  'Mutation.markPostsRead': {
    readonly ids: ReadonlyArray<string>;
  };
  'Mutation.markStandingRead': {
    readonly includeChannels: boolean | null;
  };
  'Mutation.moveAccount': {
    readonly input: MoveAccountInput;
  };
  'Mutation.mute': {
    readonly input: MuteInput;
  };
  'Mutation.muteConversation': {
    readonly id: string;
    readonly muted: boolean;
  };
  'Mutation.muteWord': {
    readonly input: MuteWordInput;
  };
  'Mutation.pin': {
    readonly input: PinInput;
  };
  'Mutation.pinChannelPost': {
    readonly input: PinChannelPostInput;
  };
  'Mutation.proveByPasskey': {
    readonly input: PasskeyInput;
  };
  'Mutation.proveByPassword': {
    readonly input: ProveByPasswordInput;
  };
  'Mutation.proveByProvider': {
    readonly input: ProviderAnswerInput;
  };
  'Mutation.publishAnnouncement': {
    readonly input: PublishAnnouncementInput;
  };
  'Mutation.purgeDomain': {
    readonly input: PurgeDomainInput;
  };
  'Mutation.recoverAccount': {
    readonly input: RecoverAccountInput;
  };
  'Mutation.redeemSetupLink': {
    readonly input: RedeemSetupLinkInput;
  };
  'Mutation.refuseApplication': {
    readonly id: string;
  };
  'Mutation.refuseApplications': {
    readonly ids: ReadonlyArray<string>;
  };
  'Mutation.refuseFollower': {
    readonly input: FollowInput;
  };
  'Mutation.register': {
    readonly input: RegisterInput;
  };
  'Mutation.rejoinThread': {
    readonly input: ThreadInput;
  };
  'Mutation.removeAccountAlias': {
    readonly input: RemoveAccountAliasInput;
  };
  'Mutation.removeAnnouncement': {
    readonly input: RemoveAnnouncementInput;
  };
  'Mutation.removeBookmark': {
    readonly input: BookmarkInput;
  };
  'Mutation.removeChannelPost': {
    readonly input: DeletePostInput;
    readonly reason?: string | null;
  };
  'Mutation.removeEmail': {
    readonly input: RemoveEmailInput;
  };
  'Mutation.removeFollower': {
    readonly input: FollowInput;
  };
  'Mutation.removeFromList': {
    readonly input: ListMemberInput;
  };
  'Mutation.removeGroupMember': {
    readonly input: RemoveGroupMemberInput;
  };
  'Mutation.removeLinkPreview': {
    readonly input: RemoveLinkPreviewInput;
  };
  'Mutation.removePasskey': {
    readonly input: RemovePasskeyInput;
  };
  'Mutation.removePost': {
    readonly input: RemovePostInput;
  };
  'Mutation.removeTrend': {
    readonly input: TrendInput;
  };
  'Mutation.renameGroup': {
    readonly input: RenameGroupInput;
  };
  'Mutation.renameList': {
    readonly input: RenameListInput;
  };
  'Mutation.report': {
    readonly input: ReportInput;
  };
  'Mutation.repost': {
    readonly input: RepostInput;
  };
  'Mutation.requestPasswordReset': {
    readonly input: RequestPasswordResetInput;
  };
  'Mutation.resetPassword': {
    readonly input: ResetPasswordInput;
  };
  'Mutation.restorePost': {
    readonly input: RestorePostInput;
  };
  'Mutation.restoreTrend': {
    readonly input: TrendInput;
  };
  'Mutation.retryDeliveries': {
    readonly host?: string | null;
  };
  'Mutation.revertChannelActions': {
    readonly input: RevertChannelActionsInput;
  };
  'Mutation.revokeChannelLink': {
    readonly input: RevokeChannelLinkInput;
  };
  'Mutation.revokeHiddenQuotes': {
    readonly id: string;
  };
  'Mutation.revokeQuote': {
    readonly input: RevokeQuoteInput;
  };
  'Mutation.schedulePost': {
    readonly input: CreatePostInput;
    readonly scheduledAt: number;
  };
  'Mutation.sendMessage': {
    readonly input: SendMessageInput;
  };
  'Mutation.setAccentColor': {
    readonly color?: string | null;
  };
  'Mutation.setChannelCreators': {
    readonly creators: ChannelCreators;
  };
  'Mutation.setChannelOptions': {
    readonly input: SetChannelOptionsInput;
  };
  'Mutation.setChannelRole': {
    readonly input: SetChannelRoleInput;
  };
  'Mutation.setDefaultChannel': {
    readonly input: SetDefaultChannelInput;
  };
  'Mutation.setDefaultQuotePolicy': {
    readonly input: SetDefaultQuotePolicyInput;
  };
  'Mutation.setEmailDigests': {
    readonly input: SetEmailDigestsInput;
  };
  'Mutation.setEmailLanguage': {
    readonly input: EmailLanguageInput;
  };
  'Mutation.setFollowOptions': {
    readonly input: SetFollowOptionsInput;
  };
  'Mutation.setHandleChanges': {
    readonly allowed: boolean;
  };
  'Mutation.setJoining': {
    readonly way: Joining;
  };
  'Mutation.setLinkPreviews': {
    readonly enabled: boolean;
  };
  'Mutation.setListReplyPolicy': {
    readonly input: SetListReplyPolicyInput;
  };
  'Mutation.setMediaPerPost': {
    readonly count: number;
  };
  'Mutation.setMembersOnly': {
    readonly enabled: boolean;
  };
  'Mutation.setModerator': {
    readonly input: SetModeratorInput;
  };
  'Mutation.setPostLength': {
    readonly length: number;
  };
  'Mutation.setPrivateNote': {
    readonly input: SetPrivateNoteInput;
  };
  'Mutation.setQuotePolicy': {
    readonly input: SetQuotePolicyInput;
  };
  'Mutation.setReactionEmojis': {
    readonly emojis: ReadonlyArray<string>;
  };
  'Mutation.setSiteCover': {
    readonly mediaId?: string | null;
  };
  'Mutation.setSiteLogo': {
    readonly mediaId?: string | null;
  };
  'Mutation.setSmallCommunity': {
    readonly on: boolean;
  };
  'Mutation.setWhoMayAnswer': {
    readonly input: WhoMayAnswerInput;
  };
  'Mutation.stopTracker': {
    readonly input: StopTrackerInput;
  };
  'Mutation.subscribeWebPush': {
    readonly input: WebPushInput;
  };
  'Mutation.suspendChannel': {
    readonly input: SuspendChannelInput;
  };
  'Mutation.transferChannel': {
    readonly input: TransferChannelInput;
  };
  'Mutation.unarchiveConversation': {
    readonly id: string;
  };
  'Mutation.unblock': {
    readonly input: BlockInput;
  };
  'Mutation.unblockDomain': {
    readonly input: BlockDomainInput;
  };
  'Mutation.undoEmailChange': {
    readonly input: AccountLinkInput;
  };
  'Mutation.undoRepost': {
    readonly input: RepostInput;
  };
  'Mutation.unfollow': {
    readonly input: FollowInput;
  };
  'Mutation.unfollowTag': {
    readonly input: FollowTagInput;
  };
  'Mutation.unfollowThread': {
    readonly input: ThreadInput;
  };
  'Mutation.unhideAnswer': {
    readonly input: ThreadInput;
  };
  'Mutation.unlike': {
    readonly input: LikeInput;
  };
  'Mutation.unlikeMessage': {
    readonly input: LikeMessageInput;
  };
  'Mutation.unlockAccount': {
    readonly input?: LockInput | null;
  };
  'Mutation.unmute': {
    readonly input: MuteInput;
  };
  'Mutation.unmuteWord': {
    readonly input: UnmuteWordInput;
  };
  'Mutation.unpin': {
    readonly input: PinInput;
  };
  'Mutation.updateChannel': {
    readonly input: UpdateChannelInput;
  };
  'Mutation.updateFilter': {
    readonly input: UpdateFilterInput;
  };
  'Mutation.updateProfile': {
    readonly input: UpdateProfileInput;
  };
  'Mutation.updateScheduledPost': {
    readonly input: UpdateScheduledPostInput;
  };
  'Mutation.vote': {
    readonly input: VoteInput;
  };
  'Notification.group': {
    readonly includeRecords: boolean | null;
  };
  'Notification.isNew': {
    readonly since?: Position | null;
  };
  'NotificationChange.unreadGroups': {
    readonly only?: NotificationFilter | null;
    readonly kinds?: ReadonlyArray<NotificationKind> | null;
  };
  'NotificationGroup.isNew': {
    readonly since?: Position | null;
  };
  'Post.edits': {
    readonly first: number | null;
  };
  'Post.likedBy': {
    readonly first?: number | null;
    readonly after?: string | null;
    readonly emoji?: string | null;
  };
  'Post.linesBelow': {
    readonly first: number;
    readonly after?: string | null;
  };
  'Post.quotes': {
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
  };
  'Post.replies': {
    readonly first?: number | null;
    readonly after?: string | null;
    readonly order: ReplyOrder | null;
  };
  'Post.repostedBy': {
    readonly first?: number | null;
    readonly after?: string | null;
  };
  'Post.threadActivity': {
    readonly onlyInChannels: boolean | null;
  };
  'PostConnection.grouped': {
    readonly publicOnly: boolean | null;
  };
  'Query.accountAliases': {
    readonly atLeast?: Position | null;
  };
  'Query.accountLink': {
    readonly token: string;
  };
  'Query.announcements': {
    readonly matching?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.appRequest': {
    readonly query: string;
  };
  'Query.applications': {
    readonly first: number | null;
    readonly after?: string | null;
  };
  'Query.backfill': {
    readonly id: string;
  };
  'Query.blockedDomains': {
    readonly atLeast?: Position | null;
  };
  'Query.blockedUsers': {
    readonly first?: number | null;
    readonly after?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.bookmarkedPosts': {
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.channel': {
    readonly id?: string | null;
    readonly externalId?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.channelLink': {
    readonly code: string;
  };
  'Query.channels': {
    readonly list: ChannelList | null;
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.conversation': {
    readonly id?: string | null;
    readonly with?: ReadonlyArray<string> | null;
    readonly newGroup?: boolean | null;
    readonly atLeast?: Position | null;
  };
  'Query.conversations': {
    readonly requests: boolean | null;
    readonly archived: boolean | null;
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.defaultQuotePolicy': {
    readonly atLeast?: Position | null;
  };
  'Query.directory': {
    readonly order: DirectoryOrder;
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.emailDigests': {
    readonly atLeast?: Position | null;
  };
  'Query.emailDigestsIncludeChannels': {
    readonly atLeast?: Position | null;
  };
  'Query.feed': {
    readonly name: string;
    readonly source?: FeedSource | null;
    readonly period?: FeedPeriod | null;
    readonly includeChannels: boolean | null;
    readonly first?: number | null;
    readonly after?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.filters': {
    readonly atLeast?: Position | null;
  };
  'Query.followRequests': {
    readonly first?: number | null;
    readonly after?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.followedTags': {
    readonly atLeast?: Position | null;
  };
  'Query.followedTopics': {
    readonly atLeast?: Position | null;
  };
  'Query.followsTag': {
    readonly tag: string;
    readonly atLeast?: Position | null;
  };
  'Query.handleStatus': {
    readonly atLeast?: Position | null;
  };
  'Query.hashtagTimeline': {
    readonly tag: string;
    readonly includeChannels: boolean | null;
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.homeTimeline': {
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
    readonly atLeast?: Position | null;
    readonly own: boolean | null;
    readonly replies: boolean | null;
    readonly includeChannelReplies: boolean | null;
    readonly onlyMedia: boolean | null;
    readonly topic?: string | null;
  };
  'Query.invitationChannels': {
    readonly code: string;
  };
  'Query.invitationValid': {
    readonly code: string;
  };
  'Query.inviterName': {
    readonly code: string;
  };
  'Query.likedPosts': {
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.list': {
    readonly id: string;
    readonly atLeast?: Position | null;
  };
  'Query.listTimeline': {
    readonly id: string;
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.lists': {
    readonly with?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.message': {
    readonly id: string;
    readonly atLeast?: Position | null;
  };
  'Query.mutedUsers': {
    readonly first?: number | null;
    readonly after?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.mutedWords': {
    readonly atLeast?: Position | null;
  };
  'Query.node': {
    readonly id: string;
    readonly atLeast?: Position | null;
  };
  'Query.notificationGroups': {
    readonly first?: number | null;
    readonly after?: string | null;
    readonly before?: string | null;
    readonly atLeast?: Position | null;
    readonly only?: NotificationFilter | null;
    readonly kinds?: ReadonlyArray<NotificationKind> | null;
  };
  'Query.notifications': {
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
    readonly atLeast?: Position | null;
    readonly only?: NotificationFilter | null;
    readonly exceptGroups?: ReadonlyArray<string> | null;
    readonly kinds?: ReadonlyArray<NotificationKind> | null;
    readonly includeRecords: boolean | null;
    readonly includeChannels: boolean | null;
    readonly includeModeration: boolean | null;
    readonly groupThreads: boolean | null;
  };
  'Query.ownChannelPosts': {
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.peers': {
    readonly search: string;
  };
  'Query.pendingChannelCount': {
    readonly atLeast?: Position | null;
  };
  'Query.post': {
    readonly id: string;
    readonly atLeast?: Position | null;
  };
  'Query.postByExternalId': {
    readonly externalId: string;
  };
  'Query.postByUrl': {
    readonly url: string;
    readonly atLeast?: Position | null;
  };
  'Query.posts': {
    readonly ids: ReadonlyArray<string>;
    readonly forFeed: boolean | null;
    readonly atLeast?: Position | null;
  };
  'Query.postsByExternalId': {
    readonly externalIds: ReadonlyArray<string>;
    readonly forFeed: boolean | null;
    readonly atLeast?: Position | null;
  };
  'Query.privacy': {
    readonly atLeast?: Position | null;
  };
  'Query.publicTimeline': {
    readonly scope: TimelineScope | null;
    readonly includeChannels: boolean | null;
    readonly replies: boolean | null;
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.removedPost': {
    readonly id?: string | null;
    readonly url?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.removedPosts': {
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.removedTrends': {
    readonly first: number | null;
  };
  'Query.resolve': {
    readonly text: string;
  };
  'Query.scheduledPosts': {
    readonly atLeast?: Position | null;
  };
  'Query.search': {
    readonly text: string;
    readonly type: SearchType;
    readonly broad: boolean | null;
    readonly wordForms: boolean | null;
    readonly language?: string | null;
    readonly includeChannels: boolean | null;
    readonly channel?: string | null;
    readonly first?: number | null;
    readonly after?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.setupLink': {
    readonly token: string;
  };
  'Query.standing': {
    readonly pass?: string | null;
    readonly includeChannels: boolean | null;
  };
  'Query.statistics': {
    readonly atLeast?: Position | null;
  };
  'Query.suggestions': {
    readonly first: number | null;
    readonly atLeast?: Position | null;
  };
  'Query.suspendedAccount': {
    readonly idOrHandle: string;
    readonly atLeast?: Position | null;
  };
  'Query.suspendedAccounts': {
    readonly among: SuspendedRelation;
    readonly first: number | null;
    readonly after?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.tracker': {
    readonly id: string;
    readonly atLeast?: Position | null;
  };
  'Query.trackers': {
    readonly first?: number | null;
    readonly after?: string | null;
    readonly atLeast?: Position | null;
  };
  'Query.trendingHashtags': {
    readonly first: number | null;
    readonly offset: number | null;
    readonly atLeast?: Position | null;
  };
  'Query.trendingPosts': {
    readonly first: number | null;
    readonly offset: number | null;
    readonly atLeast?: Position | null;
  };
  'Query.unreadConversations': {
    readonly requests: boolean | null;
    readonly atLeast?: Position | null;
  };
  'Query.unreadNotificationGroups': {
    readonly atLeast?: Position | null;
    readonly only?: NotificationFilter | null;
    readonly kinds?: ReadonlyArray<NotificationKind> | null;
  };
  'Query.unreadNotifications': {
    readonly only?: NotificationFilter | null;
    readonly atLeast?: Position | null;
    readonly kinds?: ReadonlyArray<NotificationKind> | null;
    readonly includeRecords: boolean | null;
    readonly includeChannels: boolean | null;
    readonly includeModeration: boolean | null;
    readonly groupThreads: boolean | null;
  };
  'Query.unreadStanding': {
    readonly includeChannels: boolean | null;
  };
  'Query.user': {
    readonly handle: string;
    readonly atLeast?: Position | null;
  };
  'Query.userByExternalId': {
    readonly externalId: string;
  };
  'Query.viewer': {
    readonly atLeast?: Position | null;
  };
  'ReadNotifications.unread': {
    readonly kinds?: ReadonlyArray<NotificationKind> | null;
    readonly includeRecords: boolean | null;
    readonly includeChannels: boolean | null;
    readonly includeModeration: boolean | null;
    readonly groupThreads: boolean | null;
  };
  'StandingChange.unread': {
    readonly includeChannels: boolean | null;
  };
  'Statistics.runs': {
    readonly first?: number | null;
    readonly after?: string | null;
  };
  'Subscription.channelTimeline': {
    readonly id: string;
    readonly after?: string | null;
    readonly since?: Position | null;
    readonly onlyMedia: boolean | null;
    readonly topic?: string | null;
  };
  'Subscription.events': {
    readonly after?: string | null;
    readonly types?: ReadonlyArray<string> | null;
    readonly user?: string | null;
  };
  'Subscription.hashtagTimeline': {
    readonly tag: string;
    readonly includeChannels: boolean | null;
    readonly after?: string | null;
    readonly since?: Position | null;
  };
  'Subscription.homeTimeline': {
    readonly after?: string | null;
    readonly since?: Position | null;
    readonly replies: boolean | null;
    readonly includeChannelReplies: boolean | null;
    readonly onlyMedia: boolean | null;
    readonly topic?: string | null;
  };
  'Subscription.homeTimelineChanges': {
    readonly since?: Position | null;
    readonly replies: boolean | null;
    readonly includeChannelReplies: boolean | null;
    readonly onlyMedia: boolean | null;
    readonly topic?: string | null;
  };
  'Subscription.listTimeline': {
    readonly id: string;
    readonly after?: string | null;
    readonly since?: Position | null;
  };
  'Subscription.notifications': {
    readonly after?: string | null;
    readonly since?: Position | null;
    readonly kinds?: ReadonlyArray<NotificationKind> | null;
    readonly includeRecords: boolean | null;
    readonly includeChannels: boolean | null;
    readonly includeModeration: boolean | null;
    readonly groupThreads: boolean | null;
  };
  'Subscription.postChanges': {
    readonly ids?: ReadonlyArray<string> | null;
  };
  'Subscription.postStates': {
    readonly ids: ReadonlyArray<string>;
  };
  'Subscription.publicTimeline': {
    readonly scope: TimelineScope | null;
    readonly includeChannels: boolean | null;
    readonly replies: boolean | null;
    readonly after?: string | null;
    readonly since?: Position | null;
  };
  'Subscription.threadChanges': {
    readonly id: string;
  };
  'Subscription.throughput': {
    readonly everyMs: number;
  };
  'Subscription.trackedMessages': {
    readonly trackerId: string;
    readonly after?: string | null;
    readonly since?: Position | null;
  };
  'Subscription.userTimeline': {
    readonly handle: string;
    readonly includeChannels: boolean | null;
    readonly after?: string | null;
    readonly since?: Position | null;
  };
  'Suggestion.followedBy': {
    readonly first: number | null;
  };
  'Tracker.messages': {
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
  };
  'User.backfill': {
    readonly older: boolean | null;
  };
  'User.followers': {
    readonly first?: number | null;
    readonly after?: string | null;
  };
  'User.following': {
    readonly first?: number | null;
    readonly after?: string | null;
  };
  'User.pinnedPosts': {
    readonly first: number | null;
  };
  'User.posts': {
    readonly first?: number | null;
    readonly after?: string | null;
    readonly last?: number | null;
    readonly before?: string | null;
    readonly replies: boolean | null;
    readonly reposts: boolean | null;
    readonly onlyMedia: boolean | null;
    readonly includeChannels: boolean | null;
  };
}
