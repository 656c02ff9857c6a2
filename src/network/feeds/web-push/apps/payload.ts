import type { UserId } from '../../../../events/ids.ts';
import type { Position } from '../../../../events/position.ts';
import type { Translate } from '../../../../i18n/catalogue.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { findPosts } from '../../../content/posts/queries.ts';
import { findNotificationWarning } from '../../../graph/filters/queries.ts';
import { findRelations } from '../../../graph/relationships/queries.ts';
import { buildDirectMessagePush } from '../../../messaging/direct-messages/push.ts';
import { findMessage } from '../../../messaging/direct-messages/queries/messages.ts';
import { isCommonKind } from '../../notifications/notification.ts';
import { findNotifications } from '../../notifications/queries.ts';
import { notificationBody, truncateMessage } from '../message.ts';
import type { Payload } from '../send.ts';
import type { AppAlerts, Subscription } from '../subscriptions.ts';
import { mastodonTypeByKind } from './notification-types.ts';
import type { NumericIds } from '../../../../events/numeric-ids.ts';

interface Ports {
  readonly database: Queryable;
  readonly numericIds: NumericIds;
}

interface NotificationKey {
  readonly recipient: UserId;
  readonly position: Position;
}

const titles = {
  FOLLOW: 'push.follow',
  FOLLOW_REQUEST: 'push.followRequest',
  MENTION: 'push.mention',
  REPLY: 'push.reply',
  CONVERSATION: 'push.reply',
  REPOST: 'push.repost',
  LIKE: 'push.like',
  QUOTE: 'push.quote',
  EDIT: 'push.edit',
  POLL: 'push.pollEnded',
  POST: 'followOptions.posted',
} as const;

/**
 * Builds a Web Push payload in Mastodon's format. Returns undefined if the notification is no longer visible, or the app has opted out of
 * it.
 */
export async function buildAppPayload(
  ports: Ports,
  key: NotificationKey,
  { app, language, site }: Subscription,
  t: Translate,
  accessToken: string | undefined,
): Promise<Payload | undefined> {
  const alert = (await notificationAlert(ports, key, t)) ?? (await directMessageAlert(ports, key, t));
  if (!alert || !app?.types.includes(alert.type) || !(await matchesPolicy(ports, app, key.recipient, alert.from))) return undefined;
  const rest = {
    // Apps cannot parse a payload without this field.
    access_token: accessToken ?? '',
    notification_type: alert.type,
    preferred_locale: language,
    icon: `${site}/icon-192.png`,
    ...truncateMessage(alert),
  };
  // iOS apps require a JSON number, and the id has too many digits for a JavaScript number.
  return { text: `{"notification_id":${ports.numericIds.format(key.position)},${JSON.stringify(rest).slice(1)}` };
}

async function notificationAlert({ database }: Ports, key: NotificationKey, t: Translate) {
  const [notification] = (await findNotifications(database, key.position.logId, [key])).notifications;
  if (!notification || !isCommonKind(notification.kind)) return undefined;
  const { kind, actor, postId } = notification;
  const [post] = postId === null ? [] : await findPosts(database, key.position.logId, [{ id: postId, viewer: key.recipient }]);
  if (post === null) return undefined;
  return {
    type: mastodonTypeByKind[kind],
    from: actor.id,
    title: t(titles[kind], { name: actor.name }),
    body: post ? notificationBody(post, await findNotificationWarning(database, key.recipient, post), t) : `@${actor.handle}`,
  };
}

async function directMessageAlert({ database }: Ports, { recipient, position }: NotificationKey, t: Translate) {
  const push = await buildDirectMessagePush(database, recipient, position, t);
  const message = push && (await findMessage({ database, logId: position.logId }, recipient, position));
  return message ? { ...push, type: 'mention', from: message.sender.id } : undefined;
}

async function matchesPolicy({ database }: Ports, { policy }: AppAlerts, recipient: UserId, from: UserId): Promise<boolean> {
  if (policy === 'all' || policy === 'none') return policy === 'all';
  const [relation] = await (policy === 'followed'
    ? findRelations(database, recipient, [from])
    : findRelations(database, from, [recipient]));
  return relation!.follows;
}
