import type { UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { Translate } from '../../../i18n/catalogue.ts';
import { directionOf, type Language } from '../../../i18n/text.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { findChannels } from '../../content/channels/queries.ts';
import { findPosts } from '../../content/posts/queries.ts';
import { findThreadIds } from '../../content/threads/queries.ts';
import { findNotificationWarning } from '../../graph/filters/queries.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import type { PushMessage } from '../../model/ports/push-notifier.ts';
import { countNotifications, findNotifications } from '../notifications/queries.ts';
import { isUnread, unreadMax, type NotificationRow } from '../notifications/notification.ts';
import type { ReadMarkers } from '../notifications/read-markers.ts';
import { describeChannelNotification } from '../notifications/of-channels/message.ts';
import type { Payload } from './send.ts';
import type { Subscription } from './subscriptions.ts';
import { displayTextOf } from '../../content/posts/presentation.ts';
import type { NumericIds } from '../../../events/numeric-ids.ts';
import { countNewGroups } from '../notifications/groups/queries.ts';

export interface Reads {
  readonly database: Queryable;
  readonly readMarkers: ReadMarkers;
  readonly numericIds: NumericIds;
}

const titles = { MENTION: 'push.mention', QUOTE: 'push.quote', POST: 'followOptions.posted' } as const;
/** A code point takes at most 6 bytes in JSON, and push services accept payloads of up to 4,096 bytes. */
const [titleCodePointsMax, bodyCodePointsMax] = [120, 300];

/**
 * Returns undefined if the notification is no longer visible, or the device has opted out of its kind. Follow requests use the `mentions`
 * setting. New posts have no setting, because users turn them on for each author.
 */
export async function buildPushMessage(
  { database, readMarkers, numericIds }: Reads,
  key: { readonly recipient: UserId; readonly position: Position },
  { mentions, answers, channels, threads }: Pick<Subscription, 'mentions' | 'answers' | 'channels' | 'threads'>,
  t: Translate,
): Promise<PushMessage | undefined> {
  const { recipient } = key;
  const [notification] = (await findNotifications(database, key.position.logId, [{ ...key, groupThreads: threads }])).notifications;
  const unread = () => countUnread({ database, readMarkers }, recipient, { channels, threads });
  const aboutChannel = notification && channels && describeChannelNotification(notification, t);
  if (aboutChannel)
    return {
      ...aboutChannel,
      tag: `${notification.channel?.id ?? notification.kind} ${notification.actor.id}`,
      unread: await unread(),
    };
  if (notification?.kind === 'FOLLOW_REQUEST' && mentions) {
    const { actor } = notification;
    const title = t('push.followRequest', { name: actor.name });
    return { title, body: `@${actor.handle}`, path: 'notifications', tag: actor.id, unread: await unread() };
  }
  if (!notification?.postId || notification.kind === 'POST_RESTORED') return undefined;
  const { kind } = notification;
  if (kind !== 'POST' && !(kind === 'MENTION' || kind === 'QUOTE' ? mentions : answers)) return undefined;
  if (threads && (kind === 'THREAD' || kind === 'POST') && (notification.isQuiet || !isUnread(notification))) return undefined;
  const described = await describePostNotification({ database, numericIds }, notification, t);
  if (described === undefined) return undefined;
  const { post, ...message } = described;
  const [thread = post.id] = await findThreadIds(database, [post.id]);
  const path = kind === 'THREAD' ? await findThreadPath({ database, numericIds }, recipient, post) : message.path;
  return { ...message, path, tag: thread, unread: await unread() };
}

/** The number for the app's badge. A device that groups threads gets the same as from `unreadNotificationGroups`. */
export async function countUnread(
  { database, readMarkers }: Pick<Reads, 'database' | 'readMarkers'>,
  recipient: UserId,
  { channels = false, threads }: { readonly channels?: boolean | undefined; readonly threads?: boolean | undefined },
): Promise<number> {
  const read = await readMarkers.find(recipient);
  if (!threads) return countNotifications(database, recipient, read, unreadMax, { includeChannels: channels, includeModeration: channels });
  const list = { database, logId: read.upTo.logId, recipient, filter: { groupThreads: true } };
  return (await countNewGroups(list, read, unreadMax)).count;
}

/** The page of the first post opens at the first new reply. That of a reply would hide the others. */
export async function findThreadPath(
  { database, numericIds }: Pick<Reads, 'database' | 'numericIds'>,
  viewer: UserId,
  reply: PostRow,
): Promise<string> {
  const [id = reply.id] = await findThreadIds(database, [reply.id]);
  const [first] = await findPosts(database, reply.position.logId, [{ id, viewer }]);
  return postPath(numericIds, first ?? reply);
}

export const postPath = (numericIds: NumericIds, { author, position }: PostRow): string =>
  `@${author.handle}/${numericIds.format(position)}`;

/** The text for Web Push and email about a mention, a reply, a quote or a new post. Undefined if the post is no longer visible. */
export async function describePostNotification(
  { database, numericIds }: Pick<Reads, 'database' | 'numericIds'>,
  { kind, recipient, position, postId }: NotificationRow,
  t: Translate,
): Promise<(Pick<PushMessage, 'title' | 'body' | 'path'> & { readonly post: PostRow }) | undefined> {
  const [post] = await findPosts(database, position.logId, [{ id: postId!, viewer: recipient }]);
  if (!post) return undefined;
  const path = postPath(numericIds, post);
  if (kind === 'THREAD' || (kind === 'POST' && post.channel)) return { ...(await describeNews(database, recipient, post, t)), path, post };
  const title = t(kind in titles ? titles[kind as keyof typeof titles] : 'push.reply', { name: post.author.name });
  return { title, body: notificationBody(post, await findNotificationWarning(database, recipient, post), t), path, post };
}

/** The text about a post in a channel, or a reply that need not address the recipient. */
export async function describeNews(
  database: Queryable,
  recipient: UserId,
  post: PostRow,
  t: Translate,
): Promise<Pick<PushMessage, 'title' | 'body'>> {
  const { name } = post.author;
  const channel = post.channel && (await findChannels(database, [post.channel.id])).get(post.channel.id);
  const body = notificationBody(post, await findNotificationWarning(database, recipient, post), t);
  if (channel) return { title: t(post.inReplyTo ? 'digest.channelReply' : 'digest.channelPost', { name, channel: channel.name }), body };
  return { title: t('push.reply', { name }), body };
}

/** Text behind a content warning or a filter must not appear on the lock screen. */
export function notificationBody(post: PostRow, filterTitle: string | undefined, t: Translate): string {
  if (filterTitle !== undefined) return t('filters.matched', { title: filterTitle });
  return post.contentWarning || displayTextOf(post, t) || t('media.count', { count: post.media?.length ?? 1 });
}

/** The payload that `web/public/service-worker.js` reads. */
export function buildBrowserPayload(message: PushMessage, lang: Language): Payload {
  return { text: JSON.stringify({ ...message, ...truncateMessage(message), lang, dir: directionOf(lang) }), tag: message.tag };
}

export function truncateMessage({ title, body }: Pick<PushMessage, 'title' | 'body'>) {
  return { title: truncate(title, titleCodePointsMax), body: truncate(body, bodyCodePointsMax) };
}

function truncate(text: string, max: number): string {
  const codePoints = Array.from(text);
  return codePoints.length > max ? `${codePoints.slice(0, max).join('')}…` : text;
}
