import { limits } from '../../../config/limits.ts';
import type { LogId, UserId } from '../../../events/ids.ts';
import { unpackPosition, positionParameter } from '../../../events/position.ts';
import type { Translate } from '../../../i18n/catalogue.ts';
import type { PageRange } from '../../../projections/pages.ts';
import { findConversation, type ConversationRow } from '../../messaging/direct-messages/queries/conversations.ts';
import { readInbox } from '../../messaging/inbox/messages.ts';
import type { PushMessage } from '../../model/ports/push-notifier.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import type { NotificationFilter } from '../notifications/filter.ts';
import { channelKinds, isUnread, moderationKinds } from '../notifications/notification.ts';
import { describeChannelNotification } from '../notifications/of-channels/message.ts';
import { readNotifications } from '../notifications/queries.ts';
import { describePostNotification, truncateMessage, type Reads } from '../web-push/message.ts';

// These functions read the user's own lists, so an email follows the same rules for blocks, mutes, filters and message requests as the site.

export interface Digest {
  readonly userId: UserId;
  readonly firstPlace: number;
  readonly lastPlace: number;
  /** Milliseconds since the epoch. Anything in the range that was written earlier is imported. */
  readonly since: number;
}

export interface MissedItem {
  readonly title: string;
  readonly body?: string;
  /** A post's content warning, which is shown instead of its text. */
  readonly warning?: string;
  readonly path: string;
}

type Ports = Reads & { readonly logId: LogId };

/** Enough that one lively thread or conversation does not hide the others. */
const examinedMax = 500;

/** Returns unread mentions, replies, quotes and followed threads, newest first. One item beyond the limit shows that there are more. */
export async function findMissedPosts(ports: Ports, digest: Digest, t: Translate): Promise<MissedItem[]> {
  const rows = await readUnread(ports, digest, { kinds: ['MENTION', 'REPLY', 'QUOTE', 'THREAD'] });
  const missed = rows.filter((row) => isUnread(row) && row.createdAt >= digest.since);
  const items: MissedItem[] = [];
  for (const notification of missed.slice(0, limits.digestItemsMax + 1)) {
    const message = await describePostNotification(ports, notification, t);
    if (message) items.push(toPostItem(message, message.post));
  }
  return items;
}

/** Like `findMissedPosts`, for invitations to channels, requests to join, their answers, new owners, and removed and restored posts. */
export async function findMissedChannelNotifications(ports: Ports, digest: Digest, t: Translate): Promise<MissedItem[]> {
  const rows = await readUnread(ports, digest, { kinds: [...channelKinds, ...moderationKinds] });
  const messages = rows.flatMap((row) => describeChannelNotification(row, t) ?? []).slice(0, limits.digestItemsMax + 1);
  return messages.map((message) => ({ title: truncateMessage(message).title, path: message.path }));
}

async function readUnread({ database, logId, readMarkers }: Ports, digest: Digest, filter: NotificationFilter) {
  const read = await readMarkers.find(digest.userId);
  const firstPlace = Math.max(digest.firstPlace, Number(positionParameter(read.upTo)) + 1);
  const except = read.singles.map((position) => ({ position }));
  return (await readNotifications(database, logId, digest.userId, rangeOf(logId, { ...digest, firstPlace }), { ...filter, except })).rows;
}

export function toPostItem(message: Pick<PushMessage, 'title' | 'body' | 'path'>, post: PostRow): MissedItem {
  const { title, body } = truncateMessage(message);
  return { title, path: message.path, ...(message.body === post.contentWarning ? { warning: body } : { body }) };
}

/** Like `findMissedPosts`, with one item per conversation. The text is omitted, because its sender did not agree to have it emailed. */
export async function findMissedConversations(ports: Ports, digest: Digest, t: Translate): Promise<MissedItem[]> {
  const { rows } = await readInbox(ports, digest.userId, 'notifying', rangeOf(ports.logId, digest));
  const seen = new Set<string>();
  const items: MissedItem[] = [];
  for (const { conversationId, sender, createdAt } of rows) {
    if (seen.has(conversationId) || createdAt < digest.since) continue;
    seen.add(conversationId);
    const conversation = await findConversation(ports.database, digest.userId, conversationId);
    if (!conversation?.unread) continue;
    items.push({ title: describeMessage(sender.name, conversation, t), path: `messages/${conversationId}` });
    if (items.length > limits.digestItemsMax) break;
  }
  return items;
}

function describeMessage(name: string, { group }: ConversationRow, t: Translate): string {
  if (group === null) return t('digest.message', { name });
  return group.name ? t('digest.groupMessage', { name, group: group.name.text }) : t('digest.unnamedGroupMessage', { name });
}

/** Lists are ordered newest first, and their bounds are exclusive. */
function rangeOf(logId: LogId, { firstPlace, lastPlace }: Digest): PageRange {
  return {
    take: 'first',
    count: examinedMax,
    isOneWay: true,
    after: unpackPosition(logId, String(lastPlace + 1)),
    before: unpackPosition(logId, String(firstPlace - 1)),
  };
}
