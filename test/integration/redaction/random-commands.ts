import type { Command } from '../../../src/actors/decider.ts';
import { allMeasures } from '../../../src/network/moderation/decisions/events.ts';
import type { Turn } from './choices.ts';
import { anyFirstPost, anyPost, newEdit, newPost, newPostAnywhere, newPreview } from './random-posts.ts';
import { conversationOf } from '../../../src/network/messaging/direct-messages/events.ts';
import { anyChannel } from './random-channels.ts';
import { newRemoteActor, remoteContent } from './random-remote.ts';

/** Returns the fields of a command. The command's own parser drops extra fields, and an invalid or rejected command is skipped. */
type Generator = (turn: Turn) => object | undefined;

const nothing = () => ({});
const otherUser: Generator = ({ otherId }) => ({ otherId, followeeId: otherId, followerId: otherId, by: otherId });
const ownPost: Generator = ({ own, state }) => ({ ...own('PostCreated'), authorId: state.userId });
const muteTerm = ({ oneIn, time }: Turn) => oneIn(2) && { term: { seconds: 60, until: time + 60_000 } };
const profile = ({ oneIn, marker }: Turn) => ({
  ...(oneIn(2) && { name: marker() }),
  ...(oneIn(2) && { bio: marker() }),
  ...(oneIn(2) && { fields: [{ name: marker(), value: marker() }], bot: oneIn(2) }),
});
const filterSettings = ({ marker }: Turn) => ({ title: marker(), action: 'hide', contexts: ['home'], expiresAt: null });
const keyword = ({ numericId, marker, oneIn }: Turn) => ({ id: numericId(), keyword: marker(), wholeWord: oneIn(2) });

const newFilter: Generator = (turn) => ({
  filter: { id: turn.numericId(), ...filterSettings(turn), keywords: [keyword(turn), keyword(turn)] },
  replacedWords: turn.oneIn(4) ? [turn.own('WordMuted')?.word] : [],
  inputHash: '',
});

const postingDefault: Generator = ({ pick, marker }) =>
  pick([
    { name: 'privacy', value: 'unlisted' },
    { name: 'sensitive', value: true },
    { name: 'language', value: pick([marker(), marker(), null]) },
  ]);

const newTracker: Generator = ({ id, marker, time, pick }) => ({
  tracker: { trackerId: id(), track: [marker()], source: 'STARLING', endpoint: null, launchedAt: time },
  stoppedAt: pick([time, null]),
});

const conversationSettings: Generator = ({ all, pick, state, oneIn }) => {
  const message = pick(all('MessageSent').filter(({ to }) => to.includes(state.userId)));
  if (message === undefined) return undefined;
  const { owner, messageId } = message;
  return {
    conversationId: conversationOf(message, owner!),
    messageId,
    allowed: oneIn(2),
    muted: oneIn(2),
    unarchive: messageId,
    archivedUpTo: messageId,
  };
};

const groupChange: Generator = ({ any, pick, id, marker, below, otherId, state }) => {
  const message = any('MessageSent');
  if (message === undefined) return undefined;
  const to = [...new Set([otherId, message.owner!, ...message.to])].filter((user) => user !== state.userId);
  const change = pick([
    { kind: 'rename' },
    { kind: 'leave' },
    { kind: 'remove', userId: otherId },
    { kind: 'add', userIds: [otherId], revision: 1 + below(2) },
  ])!;
  const text = change.kind === 'rename' ? marker() : '';
  return { messageId: id(), conversationId: conversationOf(message, message.owner!), to, text, change, standing: 'answered' };
};

/** A new handle, or one that the user had before. */
const newHandle: Generator = ({ all, pick, marker, id, oneIn, state }) => {
  const { userId, handleVersion: version } = state;
  const changes = all('HandleChanged').filter(({ owner }) => owner === userId);
  const current = changes.at(-1) ?? { handle: all('UserRegistered').find(({ owner }) => owner === userId)?.handle, nameId: userId };
  const earlier = oneIn(4) ? pick(changes.filter(({ formerId }) => formerId !== current.nameId)) : undefined;
  const [handle, nameId] = earlier ? [earlier.former, earlier.formerId] : [marker(), id()];
  return { version, handle, nameId, former: current.handle, formerId: current.nameId };
};

/** Every command needs a generator, here or in random-channels.ts. Put a `marker()` in each personal field. */
export const generators: Partial<Record<Command['type'], Generator>> = {
  RegisterUser: ({ all, marker, digest, pick, otherId }) => ({
    inviterId: otherId,
    privateChannelIds: all('ChannelCreated')
      .slice(-1)
      .map(({ owner }) => owner),
    handle: `user_${all('UserRegistered').length}`,
    name: marker(),
    passwordHash: marker(),
    ...pick([{}, { identity: digest(marker()) }, { externalId: marker() }]),
  }),
  ClaimHandle: ({ state, otherId }) => ({ userId: otherId, version: 0, number: (state.handleClaim?.number ?? 0) + 1, isKey: true }),
  VoidHandleClaims: ({ state }) => ({ version: state.handleVersion }),
  ChangeHandle: newHandle,
  ForgetHandle({ all, pick, state }) {
    const changes = all('HandleChanged').filter(({ owner }) => owner === state.userId);
    const nameId = pick(changes)?.formerId;
    return nameId === changes.at(-1)?.nameId ? undefined : { version: state.handleVersion, nameId };
  },
  StoreRemoteActor: (turn) => ({ ...newRemoteActor(turn), ...(turn.oneIn(4) && { isSuspended: true }) }),
  ApplyDomainMeasure: ({ pick }) => ({ measure: pick(['suspend', 'limit', 'none', 'none']) }),
  UpdateProfile: (turn) => ({ ...profile(turn), data: turn.pick([undefined, null, JSON.stringify({ username: turn.marker() })]) }),
  ChangeFaces: (turn) => ({
    ...profile(turn),
    faces: turn.pick([{ avatar: turn.image(), header: turn.image() }, { header: turn.image() }, { avatar: null }]),
  }),
  ChangePassword: ({ marker, digest, pick }) => ({ passwordHash: marker(), ...pick([{ keptSession: digest() }, { byOperator: true }]) }),
  RemovePassword: ({ digest }) => ({ keptSession: digest() }),
  MakeRecoveryCode: ({ marker, digest }) => ({ codeHash: digest(marker()) }),
  RecoverAccount: ({ state, marker }) => ({ codeHash: state.recoveryCode, passwordHash: marker() }),
  ResetWaysIn: ({ state, marker, oneIn }) => ({ passwordHash: marker(), kept: state.passkeys.slice(1), keepsIdentity: oneIn(2) }),
  AddPasskey: ({ marker, digest, below }) => ({
    keyId: digest(`key${below(3)}`),
    credentialId: marker(),
    publicKey: marker(),
    domain: 'example.com',
    name: marker(),
  }),
  RemovePasskey: ({ own }) => own('PasskeyAdded'),
  LinkIdentity: ({ marker, digest }) => ({ identity: digest(marker()) }),
  UnlinkIdentity: nothing,
  LinkExternalId: ({ marker }) => ({ externalId: marker() }),
  RecordEmailAddress: ({ state, below, oneIn, marker, time }) => ({
    revision: state.emailRevision + below(3),
    address: oneIn(4) ? '' : marker(),
    language: 'de',
    trustedSince: time,
  }),
  RecordOrigin: () => ({ digest: 'a'.repeat(43) }),
  EndSession: () => ({ sessionId: 'a'.repeat(43) }),
  EndSessions: nothing,
  DeleteAccount: ({ oneIn }) => ({ byOperator: oneIn(2) }),
  SuspendAccount: nothing,
  RestoreAccount: nothing,
  ChangePrivacy: ({ oneIn }) => ({ strangersApart: oneIn(2), notSuggested: oneIn(2), localOnly: oneIn(2) }),
  ChoosePostingDefault: postingDefault,
  ChooseEmailDigests: ({ oneIn }) => ({ enabled: oneIn(2) }),
  MigratePostingDefault: postingDefault,
  SetRateLimitExemption: ({ oneIn }) => ({ exempt: oneIn(2) }),

  FollowUser: (turn) => ({ followeeId: (turn.oneIn(4) && anyChannel(turn)?.id) || turn.otherId, again: turn.oneIn(3) }),
  UnfollowUser: otherUser,
  SetFollowOptions: ({ own, oneIn }) => ({ ...own('UserFollowed'), notify: oneIn(2), hideReposts: oneIn(2) }),
  AcceptNotificationSender: ({ otherId }) => ({ senderId: otherId }),
  ChangeLock: ({ oneIn }) => ({ locked: oneIn(3) }),
  AcceptFollower: otherUser,
  RemoveFollower: otherUser,
  BlockUser: otherUser,
  UnblockUser: ({ own }) => ({ otherId: own('UserBlocked')?.blockedId }),
  MuteUser: (turn) => ({ otherId: turn.otherId, ...muteTerm(turn) }),
  UnmuteUser: otherUser,
  AddAlias: ({ otherId, marker }) => ({ aliasId: otherId, handle: marker(), uri: marker() }),
  RemoveAlias: ({ own }) => ({ ...own('AliasAdded') }),
  MoveAccount: ({ otherId, pick }) => ({ targetId: pick([otherId, null]) }),
  SetPrivateNote: ({ otherId, own, marker, pick }) =>
    pick([
      { otherId, text: marker() },
      { ...own('PrivateNoteSaved'), text: pick(['', marker()]) },
    ]),
  MuteWord: (turn) => ({ word: turn.pick([turn.marker(), turn.own('WordMuted')?.word.toUpperCase()]), ...muteTerm(turn) }),
  UnmuteWord: ({ own }) => ({ word: own('WordMuted')?.word.toLowerCase() }),
  BlockDomain: ({ pick }) => ({ domain: pick(['remote.example', 'other.example']) }),
  UnblockDomain: ({ own }) => own('DomainBlocked'),
  FollowTag: ({ pick, marker, own }) => ({ tag: pick([marker(), `book:${marker()}`, own('TagFollowed')?.tag]) }),
  UnfollowTag: ({ own }) => own('TagFollowed'),
  CreateFilter: newFilter,
  MigrateFilter: newFilter,
  UpdateFilter(turn) {
    const { filterId, id } = turn.own('FilterKeywordSaved') ?? {};
    const change = turn.pick([
      { settings: filterSettings(turn) },
      { savedKeywords: [{ ...keyword(turn), id }] },
      { removedKeywordIds: [id] },
    ]);
    return { filterId, settings: null, savedKeywords: [], removedKeywordIds: [], inputHash: '', ...change };
  },
  DeleteFilter: ({ own }) => own('FilterSaved'),
  CreateList: ({ id, marker }) => ({ listId: id(), title: marker() }),
  RenameList: ({ own, marker }) => ({ ...own('ListCreated'), title: marker() }),
  SetListReplyPolicy: ({ own }) => ({ ...own('ListCreated'), replyPolicy: 'none' }),
  DeleteList: ({ own }) => own('ListCreated'),
  AddToList: ({ own }) => ({ ...own('ListCreated'), memberId: own('UserFollowed')?.followeeId }),
  RemoveFromList: ({ own }) => own('ListMemberAdded'),

  CreatePost: newPostAnywhere,
  ImportPost: (turn) => ({ ...newPost(turn), history: turn.pick([{}, { editedAt: 1_000 }]) }),
  EditPost: newEdit,
  SchedulePost: (turn) => ({ ...newPostAnywhere(turn), scheduleId: turn.id(), scheduledAt: turn.time }),
  UpdateScheduledPost: (turn) => ({ ...turn.own('PostScheduled'), postId: turn.id(), text: turn.marker() }),
  CancelScheduledPost: ({ own }) => own('PostScheduled'),
  PublishScheduledPost: ({ own, id }) => ({ ...own('PostScheduled'), postId: id() }),
  FailScheduledPost: ({ own, marker }) => ({ ...own('PostScheduled'), code: 'post-rejected', ruleMessage: marker() }),
  DeletePost: ownPost,
  ExpirePost: ownPost,
  RemoveChannelPost({ all, pick, state, otherId, marker }) {
    const post = pick(all('PostCreated').filter(({ owner, details }) => owner === state.userId && details?.channel));
    return { ...post, managerId: otherId, byOperator: true, channelId: post?.details?.channel?.id, reason: marker() };
  },
  RemovePost({ own, pick, otherId, marker }) {
    const post = own('PostCreated');
    return { ...post, authority: pick(['MANAGER', 'SERVER']), by: otherId, channelId: post?.details?.channel?.id, reason: marker() };
  },
  RestorePost: ({ own }) => own('PostRemoved'),
  PurgePost: ({ own, oneIn }) => ({ ...own('PostRemoved'), isRecorded: oneIn(2) || undefined }),
  PurgeMessage: ({ own }) => own('MessageSent'),
  PurgeReaction: ({ own }) => ({ ...own('PostLiked'), isRepost: false }),
  PurgeProfile: newRemoteActor,
  // A purge spares the reports of decisions.
  PurgeReport({ own, all }) {
    const report = own('ReportMade');
    return all('ModerationDecided').some(({ owner }) => owner === report?.userId) ? undefined : { ...report, isOpen: true };
  },
  PinPost: ownPost,
  UnpinPost: ({ own }) => own('PostPinned'),
  LikePost: (turn) => ({
    ...(turn.oneIn(3) ? turn.own('PostLiked') : anyPost(turn)),
    emoji: turn.pick([undefined, '❤️', '👍', '🎉']),
  }),
  MigrateLike: (turn) => ({ ...anyPost(turn), originalTime: 1_000, emoji: turn.pick([undefined, '👍']) }),
  MigrateFollow: ({ otherId }) => ({ followeeId: otherId, originalTime: 1_000 }),
  MigrateRepost: (turn) => ({ ...anyPost(turn), originalTime: 1_000, history: turn.oneIn(2) }),
  MigrateBlock: ({ otherId, oneIn }) => ({ blockedId: otherId, ends: oneIn(3) }),
  MigrateProfile: ({ state, marker }) => ({ version: state.profileVersion, profile: { bio: marker() }, joinedAt: 1_000 }),
  MigrateRecord: ({ id, marker }) => ({
    subject: id().replaceAll('-', ''),
    collection: 'kudos',
    key: marker(),
    record: { recordId: id(), data: JSON.stringify({ note: marker() }), originalTime: 1_000 },
  }),
  CorrectPost(turn) {
    const edit = newEdit(turn);
    return turn.state.isRemote || edit?.details.poll ? undefined : edit;
  },
  MigratePost: (turn) => ({
    ...newPostAnywhere(turn),
    editedAt: 1_000,
    locked: true,
    ...(turn.oneIn(2) && { removal: { reason: turn.marker() } }),
  }),
  MigrateReplyRule: (turn) => ({ ...ownPost(turn), rule: 'mentioned' }),
  DeleteUneditedPost: ownPost,
  NarrowPost({ own }) {
    const post = own('PostCreated');
    if (post?.details?.channel?.open) return { postId: post.postId, visibility: 'channel', channelId: post.details.channel.id };
    return post && post.details?.visibility === undefined ? { postId: post.postId, visibility: 'followers' } : undefined;
  },
  DeferPostDeletion: ({ own }) => {
    const post = own('PostCreated');
    return { postId: post?.postId, channelId: post?.details?.channel?.id, asOf: 1 };
  },
  DeferAccountDeletion: () => ({ asOf: 1 }),
  CancelAccountDeletion: () => ({ updatedAt: 2 }),
  FinishAccountDeletion: () => ({ asOf: 1 }),
  LinkDeletedReply: ({ id, any }) => ({ postId: id(), parentId: any('PostCreated')?.postId, isRestricted: true }),
  UnlikePost: ({ own }) => own('PostLiked'),
  Repost: anyPost,
  UndoRepost: ({ own }) => own('PostReposted'),
  BookmarkPost: anyPost,
  RemoveBookmark: ({ own, otherId }) => ({ ...own('PostBookmarked'), authorId: otherId }),
  Vote: ({ all, pick, below, own, state, oneIn }) => ({
    ...pick(
      all('PostCreated')
        .filter(({ details }) => details?.poll)
        .slice(-4),
    ),
    choices: [below(2)],
    ...(!state.isRemote && own('PollVoted') && oneIn(2) && { ...own('PollVoted'), choices: [below(2)], replaces: true }),
    ...(state.isRemote && own('PollVoted') && oneIn(2) && { ...own('PollVoted'), choices: [0, 1], addsChoice: true }),
  }),
  EndPoll: ({ own, oneIn }) => ({ ...own('PostCreated'), ...(oneIn(2) && { closedAt: 9 }) }),
  AttachLinkPreview: newPreview,
  RemoveLinkPreview: ({ own }) => ({ ...own('LinkPreviewAttached'), hasPreview: true }),
  SetQuotePolicy: ({ own, pick }) => ({ ...own('PostCreated'), policy: pick(['everybody', 'followers', 'nobody']) }),
  SetDefaultQuotePolicy: ({ pick }) => ({ policy: pick(['everybody', 'followers', 'nobody']) }),
  RevokeQuote({ all, pick, state }) {
    const post = pick(all('PostCreated').filter(({ details }) => details?.quote?.authorId === state.userId));
    return { ...post, quotedId: post?.details?.quote?.postId };
  },
  // Only federation sends this command, for a remote post.
  HoldQuote: (turn) => (turn.state.isRemote ? ownPost(turn) : undefined),
  ApproveQuote({ all, pick, state }) {
    const post = pick(all('PostCreated').filter(({ details }) => details?.quote?.authorId === state.userId));
    return { postId: post?.postId, authorId: post?.owner, quotedId: post?.details?.quote?.postId };
  },
  SetInteractionPolicy: (turn) => ({ ...ownPost(turn), policy: { reply: { allowed: [], onRequest: ['followers'] } } }),
  // Only the author of a post can approve a repost of it.
  ApproveInteraction: (turn) => ({
    ...ownPost(turn),
    interaction: 'repost',
    userId: turn.otherId,
    uri: 'https://remote.example/approvals/1',
  }),
  DetachReply: ({ all, pick, state }) => pick(all('PostCreated').filter(({ inReplyTo }) => inReplyTo?.authorId === state.userId)),
  ChangeAnswerRule: (turn) => ({ ...ownPost(turn), rule: 'nobody' }),
  LockThread: (turn) => ({
    threadId: anyPost(turn)?.postId,
    authority: turn.pick(['SERVER', 'STAFF']),
    by: turn.otherId,
    locked: turn.oneIn(2),
  }),
  HideAnswer: anyPost,
  UnhideAnswer: ({ own }) => own('AnswerHidden'),
  LeaveThread: anyFirstPost,
  RejoinThread: ({ own }) => own('ThreadLeft'),
  FollowThread: (tools) => ({ threadId: anyFirstPost(tools)?.['postId'] }),
  UnfollowThread: (tools) => ({ threadId: anyFirstPost(tools)?.['postId'] }),
  CreateRecord: ({ id, otherId, marker, pick, own, any }) => ({
    recordId: id(),
    collection: 'kudos',
    key: pick([marker(), own('RecordDeleted')?.key]),
    postId: pick([undefined, any('PostCreated')?.postId]),
    data: JSON.stringify({ note: marker() }),
    notify: pick([undefined, otherId]),
  }),
  DeleteRecord: ({ own }) => own('RecordCreated'),

  SendMessage(turn) {
    const { id, otherId, marker, image, oneIn, any } = turn;
    return {
      messageId: id(),
      to: [otherId],
      text: marker(),
      standing: 'answered',
      ...(oneIn(2) && { media: [image()], contentWarning: marker(), sensitive: true, inReplyTo: any('MessageSent')?.messageId }),
      ...remoteContent(turn),
    };
  },
  DeleteMessage: ({ own }) => own('MessageSent'),
  LikeMessage({ any }) {
    const message = any('MessageSent');
    return { ...message, senderId: message?.owner };
  },
  UnlikeMessage: ({ own }) => own('MessageLiked'),
  ArchiveConversation: conversationSettings,
  UnarchiveConversation: conversationSettings,
  AcceptConversation: conversationSettings,
  AllowGroupRejoin: conversationSettings,
  ChangeGroup: groupChange,
  MuteConversation: conversationSettings,
  MigrateConversation: conversationSettings,

  LaunchTracker: newTracker,
  MigrateTracker: newTracker,
  StopTracker: ({ own, time }) => ({ ...own('TrackerLaunched'), stoppedAt: time }),

  MakeReport({ id, marker, any, pick, otherId }) {
    const [post, message] = [any('PostCreated'), any('MessageSent')];
    const subject = pick([
      { userId: otherId },
      { userId: any('ChannelCreated')?.owner, invitedBy: otherId },
      { userId: post?.owner, postId: post?.postId },
      { userId: message?.owner, postId: message?.messageId },
    ]);
    return { reportId: id(), reason: marker(), forward: pick([true, false]), ...subject };
  },
  CloseReport: ({ own }) => own('ReportMade'),
  Decide: ({ id, otherId, own, all, pick, marker, time, state }) => ({
    decisionId: id(),
    by: otherId,
    postId: pick([own('PostCreated')?.postId, own('MessageSent')?.messageId, null]),
    measures: pick([['DELETE', 'LIMIT'], [pick(allMeasures)]]),
    removal: pick([{}, undefined]),
    rule: 'Be kind',
    words: marker(),
    until: time + 60_000,
    reportIds: all('ReportMade').flatMap(({ userId, reportId }) => (userId === state.userId ? reportId : [])),
    seen: state.moderated.lastDecision ?? null,
  }),
  EndMeasures: ({ own }) => own('ModerationDecided'),
  Appeal: ({ own, marker }) => ({ ...own('ModerationDecided'), words: marker() }),
  AnswerAppeal: ({ own, otherId, oneIn, marker }) => ({ ...own('AppealMade'), by: otherId, granted: oneIn(2), words: marker() }),
  MakeNote: ({ otherId, marker }) => ({ by: otherId, words: marker() }),
  SetRole: ({ otherId, oneIn }) => ({ by: otherId, moderator: oneIn(2) }),
  RecordResetLink: otherUser,
  DismissAnnouncement: ({ any }) => any('AnnouncementSaved'),
  ModerateTrend: ({ marker, oneIn, any }) =>
    oneIn(2) ? { kind: 'hashtag', name: marker(), removed: true } : { ...any('TrendModerated'), removed: oneIn(2) },
  RecordMemberInvitation: () => ({ count: 1, until: 2_000_000_000_000 }),
  RecordAdmission: ({ otherId }) => ({ kind: 'APPLICATION_APPROVED', by: otherId, count: null, until: null }),
  DeleteSuspendedAccount: nothing,
};

/** How often each command is tried, if not 5 times in a round. Accounts must live long enough to accumulate content. */
export const weights: Partial<Record<Command['type'], number>> = {
  RegisterUser: 0,
  DeleteAccount: 1,
  DeleteSuspendedAccount: 1,
  SuspendAccount: 1,
  RestoreAccount: 25,
  StoreRemoteActor: 10,
  Vote: 10,
  CreatePost: 25,
  RemoveChannelPost: 2,
  RemovePost: 8,
  PurgePost: 2,
  EditPost: 15,
  DeletePost: 10,
  FollowUser: 20,
  LikePost: 10,
  Repost: 10,
  MuteWord: 15,
  FollowTag: 10,
  UpdateFilter: 15,
  CreateRecord: 15,
  SetPrivateNote: 10,
  SchedulePost: 15,
};
