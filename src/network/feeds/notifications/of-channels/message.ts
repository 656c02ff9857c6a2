import type { Translate } from '../../../../i18n/catalogue.ts';
import { channelNotificationMessage, channelNotificationQuery, type DescribedKind } from '../../../../i18n/channel-notifications.ts';
import type { PushMessage } from '../../../model/ports/push-notifier.ts';
import type { NotificationRow } from '../notification.ts';

/**
 * The text for Web Push and email, or undefined if the notification is about neither a channel nor a removed post, or should alert nobody.
 * It omits the reason for a removal, because anyone can read a lock screen.
 */
export function describeChannelNotification(
  { kind, channel, actor, recipient, isQuiet }: NotificationRow,
  t: Translate,
): Pick<PushMessage, 'title' | 'body' | 'path'> | undefined {
  if (isQuiet) return undefined;
  if (kind === 'POST_REMOVED') return { title: t('removals.removedNotice'), body: '', path: 'notifications' };
  if (kind === 'POST_RESTORED') return { title: t('removals.restoredNotice'), body: '', path: 'notifications' };
  if (channel === undefined) return undefined;
  const isNamed = actor.id !== recipient;
  return {
    title: t(channelNotificationMessage(kind as DescribedKind, isNamed), { name: actor.name, channel: channel.name }),
    body: isNamed ? `@${actor.handle}` : '',
    path: kind === 'CHANNEL_POST_REMOVED' ? 'notifications' : `channels/${channel.id}${channelNotificationQuery(kind)}`,
  };
}
