// The messages that describe notifications about channels on the website, in emails and in Web Push notifications.

const messages = {
  CHANNEL_INVITATION: 'channelNotices.invitation',
  CHANNEL_INVITATION_ACCEPTED: 'channelNotices.invitationAccepted',
  CHANNEL_INVITATION_DECLINED: 'channelNotices.invitationDeclined',
  CHANNEL_REQUEST: 'channelNotices.request',
  CHANNEL_REQUEST_APPROVED: 'channelNotices.requestApproved',
  CHANNEL_REQUEST_DECLINED: 'channelNotices.requestDeclined',
  CHANNEL_POST_REMOVED: 'channelNotices.postRemoved',
  CHANNEL_MANAGER_APPOINTED: 'channelNotices.manager',
  OWNERSHIP_TRANSFERRED: 'channelNotices.ownership',
  JOINED_BY_LINK: 'channelNotices.joinedByLink',
} as const;

export type DescribedKind = keyof typeof messages;

type MessageId = (typeof messages)[DescribedKind] | 'channelNotices.invitationFromSite' | 'channelNotices.someoneJoinedByLink';

/** `isNamed` is false if the notification does not say who acted. */
export function channelNotificationMessage(kind: DescribedKind, isNamed: boolean): MessageId {
  if (kind === 'JOINED_BY_LINK' && !isNamed) return 'channelNotices.someoneJoinedByLink';
  return kind === 'CHANNEL_INVITATION' && !isNamed ? 'channelNotices.invitationFromSite' : messages[kind];
}

/** The query string of the channel's page on which a manager can act on the notification. */
export function channelNotificationQuery(kind: string): string {
  if (kind === 'JOINED_BY_LINK') return '?people=member';
  return kind === 'CHANNEL_REQUEST' ? '?people=requested' : '';
}
