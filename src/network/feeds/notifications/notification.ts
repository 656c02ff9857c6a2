import type { UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { Position } from '../../../events/position.ts';
import type { UserRow } from '../../model/rows/user-row.ts';
import { Edge } from '../../../gateway/connections.ts';
import type { NotifyingRecord } from './of-records.ts';
import type { NumericIds } from '../../../events/numeric-ids.ts';

/** The kinds that are rows of the table `notifications`. */
export const storedKinds = ['FOLLOW', 'LIKE', 'REPOST', 'REPLY', 'CONVERSATION', 'QUOTE'] as const;

/** The kinds that every client knows. `RECORD` is returned only to those that ask for it. */
export const notificationKinds = [...storedKinds, 'FOLLOW_REQUEST', 'MENTION', 'EDIT', 'POLL', 'POST'] as const;

export type NotificationKind = (typeof notificationKinds)[number] | 'RECORD';

export interface NotificationRow {
  readonly recipient: UserId;
  readonly kind: NotificationKind;
  readonly actor: UserRow;
  /** Null for a follow or a follow request. */
  readonly postId: PostId | null;
  readonly record?: NotifyingRecord;
  readonly createdAt: number;
  readonly position: Position;
}

/** `STRANGERS` has notifications from users the recipient does not follow. With `strangersApart`, `ALL` and `MENTIONS` exclude those. */
export type NotificationList = 'ALL' | 'MENTIONS' | 'STRANGERS';

/** Queries and subscriptions return the same edge. */
export function notificationEdge(row: NotificationRow): Edge<NotificationRow> {
  return new Edge('notifications', row.position, row.actor.id, row);
}

export const notificationId = (numericIds: NumericIds, { recipient, position }: Pick<NotificationRow, 'recipient' | 'position'>): string =>
  `${numericIds.format(position)}-${recipient}`;
