import type { UserId } from '../../../../events/ids.ts';
import { numberOf } from '../../../../events/position.ts';
import type { Position } from '../../../../events/position.ts';
import type { Translate } from '../../../../i18n/catalogue.ts';
import type { Session } from '../../../../projections/postgres/database.ts';
import { findPosts } from '../../../content/posts/queries.ts';
import { findNotificationWarning } from '../../../graph/filters/queries.ts';
import { findRelations } from '../../../graph/relationships/queries.ts';
import { pushOfMessage } from '../../../messaging/direct-messages/push.ts';
import { findMessage } from '../../../messaging/direct-messages/queries/messages.ts';
import { findNotifications } from '../../notifications/queries.ts';
import { bodyOf, fitted } from '../message.ts';
import type { AppAlerts, Subscription } from '../subscriptions.ts';
import { typeOfKind } from './notification-types.ts';

interface Ports {
  readonly database: Session;
}

interface Wanted {
  readonly recipient: UserId;
  readonly position: Position;
}

const titles = {
  FOLLOW: '{name} follows you now',
  FOLLOW_REQUEST: '{name} would like to follow you',
  MENTION: '{name} mentioned you',
  REPLY: '{name} answered',
  CONVERSATION: '{name} answered',
  REPOST: '{name} reposted your post',
  LIKE: '{name} liked your post',
  QUOTE: '{name} quoted you',
  EDIT: '{name} edited a post',
  POLL: 'A poll of {name} has ended',
} as const;

/** A push as Mastodon's apps read it. Undefined unless the recipient is told of that event now, and the app wants it. */
export async function payloadForApp(
  ports: Ports,
  wanted: Wanted,
  { app, language, site }: Subscription,
  t: Translate,
  accessToken: string | undefined,
): Promise<string | undefined> {
  const news = (await ofNotification(ports, wanted, t)) ?? (await ofMessage(ports, wanted, t));
  if (!news || !app?.types.includes(news.type) || !(await fitsPolicy(ports, app, wanted.recipient, news.from))) return undefined;
  const rest = {
    // Apps cannot parse a payload without this field.
    access_token: accessToken ?? '',
    notification_type: news.type,
    preferred_locale: language,
    icon: `${site}/icon-192.png`,
    ...fitted(news),
  };
  // Apps for iOS need a number, and it has more digits than one of JavaScript.
  return `{"notification_id":${numberOf(wanted.position)},${JSON.stringify(rest).slice(1)}`;
}

async function ofNotification({ database }: Ports, wanted: Wanted, t: Translate) {
  const [notification] = (await findNotifications(database, wanted.position.logId, [wanted])).notifications;
  if (!notification) return undefined;
  const { kind, actor, postId } = notification;
  const [post] = postId === null ? [] : await findPosts(database, wanted.position.logId, [{ id: postId, viewer: wanted.recipient }]);
  if (post === null) return undefined;
  return {
    type: typeOfKind[kind],
    from: actor.id,
    title: t(titles[kind], { name: actor.name }),
    body: post ? bodyOf(post, await findNotificationWarning(database, wanted.recipient, post), t) : `@${actor.handle}`,
  };
}

async function ofMessage({ database }: Ports, { recipient, position }: Wanted, t: Translate) {
  const push = await pushOfMessage(database, recipient, position, t);
  const message = push && (await findMessage({ database, logId: position.logId }, recipient, position));
  return message ? { ...push, type: 'mention', from: message.sender.id } : undefined;
}

async function fitsPolicy({ database }: Ports, { policy }: AppAlerts, recipient: UserId, from: UserId): Promise<boolean> {
  if (policy === 'all' || policy === 'none') return policy === 'all';
  const [relation] = await (policy === 'followed'
    ? findRelations(database, recipient, [from])
    : findRelations(database, from, [recipient]));
  return relation!.follows;
}
