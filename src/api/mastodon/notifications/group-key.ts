import { groupPeriodMs, type ReactionGroup } from '../../../network/feeds/notifications/filter.ts';
import type { Notification } from '../../../network/feeds/notifications/notification.ts';
import { mastodonTypeByKind, mastodonTypeOf } from '../../../network/feeds/web-push/apps/notification-types.ts';
import type { MessageRow } from '../../../network/messaging/direct-messages/queries/messages.ts';
import { parsePostId } from '../../../network/model/values/post-id.ts';
import type { NumericIds } from '../../../events/numeric-ids.ts';

/** Apps are notified of a direct message as a mention. */
export type NotificationSource = Notification | MessageRow;

export const actorOf = (row: NotificationSource) => ('sender' in row ? row.sender : row.actor);
export const typeOf = (row: NotificationSource) => ('sender' in row ? 'mention' : mastodonTypeOf(row.kind));

export const groupedKinds = ['LIKE', 'REPOST', 'FOLLOW'] as const;

/** Unless `groupedTypes` is empty, notifications of other types get a key of their own. */
export function groupKeyOf(row: NotificationSource, ids: NumericIds, groupedTypes: readonly string[] = []): string {
  const type = typeOf(row);
  if ('sender' in row || !groupedKinds.some((kind) => kind === row.kind) || (groupedTypes.length > 0 && !groupedTypes.includes(type)))
    return `ungrouped-${ids.format(row.position)}`;
  return [type, ...(row.postId ? [row.postId] : []), Math.floor(row.createdAt / groupPeriodMs)].join('-');
}

/** Undefined if the key is malformed, or belongs to a single notification. */
export function parseGroupKey(key: string): ReactionGroup | undefined {
  const [, type, post, period] = /^([a-z]+)(?:-(.{36}))?-(\d{1,7})$/.exec(key) ?? [];
  const kind = groupedKinds.find((each) => mastodonTypeByKind[each] === type);
  const postId = post === undefined ? null : parsePostId(post);
  if (kind === undefined || postId === undefined || (kind === 'FOLLOW') !== (postId === null)) return undefined;
  return { kind, postId, period: Number(period) };
}
