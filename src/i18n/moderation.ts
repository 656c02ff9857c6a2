// The messages that describe moderation log entries on the website, in emails and in Web Push notifications.

const actionMessages = {
  MESSAGE: 'moderationLog.message',
  WARN: 'moderationLog.warning',
  DELETE: 'removals.done',
  REMOVE_AVATAR: 'moderationLog.avatarRemoved',
  REMOVE_HEADER: 'moderationLog.headerRemoved',
  CLEAR_PROFILE: 'profileFields.cleared',
  LIMIT: 'moderationLog.limited',
  SUSPEND: 'moderationLog.suspended',
  UNLIMIT: 'moderationLog.limitLifted',
  RESTORE: 'moderationLog.suspensionLifted',
} as const;

const channelActionMessages = {
  REPLACE_MANAGERS: 'channelCases.managersReplaced',
  APPOINT_MANAGER: 'channelCases.managerAppointed',
  TRANSFER_OWNERSHIP: 'channelCases.ownershipTransferred',
  CLEAR_PROFILE: 'channelCases.profileCleared',
  SUSPEND: 'channelCases.suspended',
  RESTORE: 'channelCases.restored',
  DELETE: 'channelCases.deleted',
} as const;

const kindMessages = {
  DECISION: 'moderationLog.dismissed',
  ENDED: 'moderationLog.expired',
  NOTE: 'common.note',
  APPEAL: 'appeals.appeal',
  APPEAL_GRANTED: 'appeals.approved',
  APPEAL_DECLINED: 'appeals.rejected',
  POST_RESTORED: 'removals.restored',
  ROLE_GIVEN: 'moderationLog.roleGranted',
  ROLE_TAKEN: 'moderationLog.roleRevoked',
  RESET_LINK: 'moderationLog.resetLink',
  PASSWORD_SET: 'moderationLog.passwordSet',
  HANDLE_CHANGED: 'moderationLog.handleChanged',
  ACCOUNT_DELETED: 'moderationLog.accountDeleted',
  REPORT_CLOSED: 'moderationLog.reportClosed',
  TREND_REMOVED: 'trends.removed',
  TREND_RESTORED: 'trends.restored',
  THREAD_LOCKED: 'moderationLog.threadLocked',
  THREAD_UNLOCKED: 'moderationLog.threadUnlocked',
  INVITATION_CREATED: 'moderationLog.invitationCreated',
  INVITATION_REVOKED: 'moderationLog.invitationRevoked',
  APPLICATION_APPROVED: 'moderationLog.requestApproved',
  APPLICATIONS_REFUSED: 'registration.declinedMany',
  ANNOUNCEMENT_PUBLISHED: 'announcements.published',
  ANNOUNCEMENT_EDITED: 'announcements.edited',
  ANNOUNCEMENT_REMOVED: 'announcements.removed',
} as const;

export const outcomeMessages = {
  OPEN: 'reports.open',
  ACTED: 'reports.acted',
  REVERSED: 'reports.reversed',
  DISMISSED: 'reports.dismissed',
  CLOSED: 'reports.closed',
} as const;

export interface ModerationNotice {
  readonly kind: keyof typeof kindMessages;
  readonly measures?: readonly (keyof typeof actionMessages)[];
}

interface Target {
  readonly post?: { readonly isMessage?: boolean } | null | undefined;
  readonly channel?: { readonly measures: readonly (keyof typeof channelActionMessages)[] } | null | undefined;
}

type HeadlineId =
  | 'moderationLog.messageDeleted'
  | (typeof kindMessages)[ModerationNotice['kind']]
  | (typeof actionMessages)[keyof typeof actionMessages]
  | (typeof channelActionMessages)[keyof typeof channelActionMessages];

export function headlineOf({ kind, measures = [], post, channel }: ModerationNotice & Target, t: (id: HeadlineId) => string): string {
  const messages = post?.isMessage ? ({ ...actionMessages, DELETE: 'moderationLog.messageDeleted' } as const) : actionMessages;
  const ids = channel ? channel.measures.map((measure) => channelActionMessages[measure]) : measures.map((measure) => messages[measure]);
  return ids.map((id) => t(id)).join(' · ') || t(kindMessages[kind]);
}
