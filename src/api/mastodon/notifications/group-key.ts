import { reactionGroupOf, reactionKinds, type ReactionGroup } from '../../../network/feeds/notifications/groups/rule.ts';
import type { Notification } from '../../../network/feeds/notifications/notification.ts';
import { mastodonTypeByKind, mastodonTypeOf } from '../../../network/feeds/web-push/apps/notification-types.ts';
import type { MessageRow } from '../../../network/messaging/direct-messages/queries/messages.ts';
import { parsePostId } from '../../../network/model/values/post-id.ts';
import type { NumericIds } from '../../../events/numeric-ids.ts';

/** Apps are notified of a direct message as a mention. */
export type NotificationSource = Notification | MessageRow;

export const actorOf = (row: NotificationSource) => ('sender' in row ? row.sender : row.actor);
export const typeOf = (row: NotificationSource) => ('sender' in row ? 'mention' : mastodonTypeOf(row.kind));

/** The kinds that `grouped_types` selects. */
export const groupedKindsOf = (types: readonly string[]): ReactionGroup['kind'][] =>
  reactionKinds.filter((kind) => types.length === 0 || types.includes(mastodonTypeByKind[kind]));

export function groupKeyOf(row: NotificationSource, ids: NumericIds, kinds: readonly string[] = reactionKinds): string {
  const group = 'sender' in row ? undefined : reactionGroupOf(row);
  if (!group || !kinds.includes(group.kind)) return `ungrouped-${ids.format(row.position)}`;
  return [mastodonTypeByKind[group.kind], ...(group.postId ? [group.postId] : []), group.period].join('-');
}

/** Undefined if the key is malformed, or belongs to a single notification. */
export function parseGroupKey(key: string): ReactionGroup | undefined {
  const [, type, post, period] = /^([a-z]+)(?:-(.{36}))?-(\d{1,7})$/.exec(key) ?? [];
  const kind = reactionKinds.find((each) => mastodonTypeByKind[each] === type);
  const postId = post === undefined ? null : parsePostId(post);
  if (kind === undefined || postId === undefined || (kind === 'FOLLOW') !== (postId === null)) return undefined;
  return { kind, postId, period: Number(period) };
}
