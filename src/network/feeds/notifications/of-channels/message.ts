import type { Translate } from '../../../../i18n/catalogue.ts';
import type { PushMessage } from '../../../model/ports/push-notifier.ts';
import type { ChannelKind, NotificationRow } from '../notification.ts';

const titles = {
  CHANNEL_INVITATION: 'channelNotices.invitation',
  CHANNEL_INVITATION_ACCEPTED: 'channelNotices.invitationAccepted',
  CHANNEL_INVITATION_DECLINED: 'channelNotices.invitationDeclined',
  CHANNEL_REQUEST: 'channelNotices.request',
  CHANNEL_REQUEST_APPROVED: 'channelNotices.requestApproved',
  CHANNEL_REQUEST_DECLINED: 'channelNotices.requestDeclined',
  CHANNEL_POST_REMOVED: 'channelNotices.postRemoved',
} as const satisfies Record<ChannelKind, string>;

/**
 * The text for Web Push and email, or undefined if the notification is not about a channel or should alert nobody. It omits the reason for a
 * removal, because anyone can read a lock screen.
 */
export function describeChannelNotification(
  { kind, channel, actor, recipient }: NotificationRow,
  t: Translate,
): Pick<PushMessage, 'title' | 'body' | 'path'> | undefined {
  if (channel === undefined || channel.isQuiet) return undefined;
  const isNamed = actor.id !== recipient;
  const id = kind === 'CHANNEL_INVITATION' && !isNamed ? 'channelNotices.invitationFromSite' : titles[kind as ChannelKind];
  return {
    title: t(id, { name: actor.name, channel: channel.name }),
    body: isNamed ? `@${actor.handle}` : '',
    path:
      kind === 'CHANNEL_POST_REMOVED' ? 'notifications' : `channels/${channel.id}${kind === 'CHANNEL_REQUEST' ? '?people=requested' : ''}`,
  };
}
