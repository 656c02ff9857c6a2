import type { UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/post-id.ts';
import type { Position } from '../../../events/position.ts';
import type { UserRow } from '../../model/user-row.ts';
import { Edge } from '../../../gateway/connections.ts';

export type NotificationKind =
  | 'FOLLOW'
  | 'FOLLOW_REQUEST'
  | 'MENTION'
  | 'REPLY'
  | 'CONVERSATION'
  | 'REPOST'
  | 'LIKE'
  | 'QUOTE'
  | 'EDIT'
  | 'POLL';

export interface NotificationRow {
  readonly recipient: UserId;
  readonly kind: NotificationKind;
  readonly actor: UserRow;
  /** What it is about; null for a follow. */
  readonly postId: PostId | null;
  readonly createdAt: number;
  readonly position: Position;
}

/** `ALL` and `MENTIONS` are without `STRANGERS` for who keeps those apart. */
export type NotificationList = 'ALL' | 'MENTIONS' | 'STRANGERS';

/** The same from a query and from a push. */
export function notificationEdge(row: NotificationRow): Edge<NotificationRow> {
  return new Edge('notifications', row.position, row.actor.id, row);
}
