import { isCollectionName } from '../../content/records/keys.ts';
import type { Inclusions, NotificationRow } from './notification.ts';

/** The value of `Notification.group`. */
export function groupOf({ kind, postId, record, thread }: NotificationRow, { includeRecords }: Inclusions): string | null {
  if (thread) return `${kind}-${thread.id}`;
  if (kind === 'LIKE' || kind === 'REPOST') return `${kind}-${postId}`;
  return includeRecords !== false && record && postId ? `${kind}-${postId}-${record.collection}` : null;
}

/** `groupOf` for the row `event` of `recordSource`. */
export const recordGroupSql = `('RECORD-' || event.post_id || '-' || event.collection)`;

export function isGroup(text: string): boolean {
  return /^(?:LIKE|REPOST|THREAD)-[\da-f-]{36}$/.test(text) || isCollectionName(/^RECORD-[\da-f-]{36}-(.+)$/.exec(text)?.[1]);
}
