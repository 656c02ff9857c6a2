import type { UserId } from '../../../events/ids.ts';
import { numberOf, positionOrNull } from '../../../events/position.ts';
import type { Position } from '../../../events/position.ts';
import type { Translate } from '../../../i18n/catalogue.ts';
import { directionOf } from '../../../i18n/text.ts';
import type { Language } from '../../../i18n/text.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import { findPosts } from '../../content/posts/queries.ts';
import { findThreadIds } from '../../content/threads/queries.ts';
import { findNotificationWarning } from '../../graph/filters/queries.ts';
import type { PostRow } from '../../model/post-row.ts';
import type { PushMessage } from '../../model/push-notifier.ts';
import { countNotifications, findNotifications } from '../notifications/queries.ts';
import type { ReadMarkers } from '../notifications/read-markers.ts';
import type { Subscription } from './subscriptions.ts';

export interface Reads {
  readonly database: Session;
  readonly readMarkers: ReadMarkers;
}

const unreadMax = 100;
/** JSON makes at most 6 bytes of each, and services take 4,096 in all. */
const [titleCodePointsMax, bodyCodePointsMax] = [120, 300];

/** Undefined unless the recipient's notifications show that post or follow request now, and the device wants its kind. Requests go with mentions. */
export async function messageAbout(
  { database, readMarkers }: Reads,
  wanted: { readonly recipient: UserId; readonly position: Position },
  { mentions, answers }: Subscription,
  t: Translate,
): Promise<PushMessage | undefined> {
  const { recipient, position } = wanted;
  const [notification] = (await findNotifications(database, wanted.position.logId, [wanted])).notifications;
  const countUnread = async () =>
    countNotifications(database, recipient, positionOrNull(position.logId, await readMarkers.find(recipient)), unreadMax);
  if (notification?.kind === 'FOLLOW_REQUEST' && mentions) {
    const { actor } = notification;
    const title = t('{name} would like to follow you', { name: actor.name });
    return { title, body: `@${actor.handle}`, path: 'notifications', tag: actor.id, unread: await countUnread() };
  }
  if (!notification?.postId || !(notification.kind === 'MENTION' || notification.kind === 'QUOTE' ? mentions : answers)) return undefined;
  const [post] = await findPosts(database, wanted.position.logId, [{ id: notification.postId, viewer: recipient }]);
  if (!post) return undefined;
  const { name, handle } = post.author;
  const [thread = post.id] = await findThreadIds(database, [post.id]);
  return {
    title: t(
      notification.kind === 'MENTION' ? '{name} mentioned you' : notification.kind === 'QUOTE' ? '{name} quoted you' : '{name} answered',
      { name },
    ),
    body: bodyOf(post, await findNotificationWarning(database, recipient, post), t),
    path: `@${handle}/${numberOf(post.position)}`,
    tag: thread,
    unread: await countUnread(),
  };
}

/** A locked screen shows nothing that stands behind a warning. */
export function bodyOf(post: PostRow, filterTitle: string | undefined, t: Translate): string {
  if (filterTitle !== undefined) return t('Filtered: {title}', { title: filterTitle });
  return post.contentWarning || post.text || t('A picture|{count} pictures', { count: post.media?.length ?? 1 });
}

/** What `web/public/service-worker.js` reads. */
export function payloadOf(message: PushMessage, lang: Language): string {
  return JSON.stringify({ ...message, ...fitted(message), lang, dir: directionOf(lang) });
}

export function fitted({ title, body }: Pick<PushMessage, 'title' | 'body'>) {
  return { title: cut(title, titleCodePointsMax), body: cut(body, bodyCodePointsMax) };
}

function cut(text: string, max: number): string {
  const codePoints = Array.from(text);
  return codePoints.length > max ? `${codePoints.slice(0, max).join('')}…` : text;
}
