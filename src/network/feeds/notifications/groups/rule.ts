import { isCollectionName } from '../../../content/records/keys.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { Inclusions, Notification, NotificationKind } from '../notification.ts';

// Which notifications form a group. That follows from each notification alone, so pages, badges and streams agree without storing anything.

/** The likes of a post, its reposts, or the new followers, within one period. */
export interface ReactionGroup {
  readonly kind: (typeof reactionKinds)[number];
  readonly postId: PostId | null;
  /** The time in milliseconds since the epoch, divided by `groupPeriodMs` and rounded down. */
  readonly period: number;
}

export const reactionKinds = ['LIKE', 'REPOST', 'FOLLOW'] as const;

/** Mastodon's groups also span at most 12 hours. */
const groupPeriodMs = 12 * 3_600_000;

export const periodOf = ({ createdAt }: Pick<Notification, 'createdAt'>): number => Math.floor(createdAt / groupPeriodMs);

/** `periodOf` for a column. */
export const periodSql = (time: string): string => `(${time} / ${groupPeriodMs})`;

type Member = Pick<Notification, 'kind' | 'postId' | 'createdAt' | 'record' | 'thread' | 'channelId'>;

/** Undefined for a notification that stands alone. */
export function groupKeyOf(row: Member): string | undefined {
  const { kind, postId, record, thread, channelId } = row;
  const series = thread?.id ?? channelId;
  if (series) return `${kind}-${series}`;
  if (record) return postId ? `${kind}-${postId}-${record.collection}-${periodOf(row)}` : undefined;
  const reactions = reactionGroupOf(row);
  return reactions && keyOfGroup(reactions);
}

export function reactionGroupOf(row: Pick<Member, 'kind' | 'postId' | 'createdAt'>): ReactionGroup | undefined {
  return isReactionKind(row.kind) ? { kind: row.kind, postId: row.postId, period: periodOf(row) } : undefined;
}

const isReactionKind = (kind: NotificationKind): kind is ReactionGroup['kind'] => (reactionKinds as readonly string[]).includes(kind);

export const keyOfGroup = ({ kind, postId, period }: ReactionGroup): string => `${kind}-${postId ?? ''}-${period}`;

/** `keyOfGroup` for SQL expressions. */
export const groupKeySql = (kind: string, post: string, period: string): string => `concat(${kind}, '-', ${post}, '-', ${period})`;

/** The value of `Notification.group`, which ignores the periods. */
export function timelessKeyOf({ kind, postId, record, thread }: Member, { includeRecords }: Inclusions): string | null {
  if (thread) return `${kind}-${thread.id}`;
  if (kind === 'LIKE' || kind === 'REPOST') return `${kind}-${postId}`;
  return includeRecords !== false && record && postId ? `${kind}-${postId}-${record.collection}` : null;
}

export function isTimelessKey(text: string): boolean {
  return /^(?:LIKE|REPOST|THREAD)-[\da-f-]{36}$/.test(text) || isCollectionName(/^RECORD-[\da-f-]{36}-(.+)$/.exec(text)?.[1]);
}
