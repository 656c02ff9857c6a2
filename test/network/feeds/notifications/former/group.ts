import { isCollectionName } from '../../../../../src/network/content/records/keys.ts';
import type { Inclusions, Notification } from '../../../../../src/network/feeds/notifications/notification.ts';

/** The value of `Notification.group`. Records have one only on request, because earlier clients take every group for likes or reposts. */
export function groupOf({ kind, postId, record }: Notification, { includeRecords }: Inclusions): string | null {
  if (kind === 'LIKE' || kind === 'REPOST') return `${kind}-${postId}`;
  return includeRecords && record && postId ? `${kind}-${postId}-${record.collection}` : null;
}

/** `groupOf` for the row `record`. */
export const recordGroupSql = `('RECORD-' || record.post_id || '-' || record.collection)`;

export function isGroup(text: string): boolean {
  return /^(?:LIKE|REPOST)-[\da-f-]{36}$/.test(text) || isCollectionName(/^RECORD-[\da-f-]{36}-(.+)$/.exec(text)?.[1]);
}
