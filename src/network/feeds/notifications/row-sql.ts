import type { LogId, UserId } from '../../../events/ids.ts';
import { unpackPosition } from '../../../events/position.ts';
import { isArrival } from '../../identity/registration/invitations/arrivals.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { passesFilters, type FilterCheck } from './new-posts.ts';
import type { BareRow, ChannelNotice, NotificationKind, NotifyingRecord, RemovalNotice } from './notification.ts';
import { isMarkedSql, readMarkerSql } from './read-markers.ts';
import { live } from '../../model/sql/live-schema.ts';

export interface NotificationColumns {
  readonly place: string;
  readonly actor: UserId;
  readonly kind: NotificationKind;
  readonly notified_post: PostId | null;
  readonly notified_at: string;
  readonly details: Details | null;
  readonly emoji: string | null;
  readonly is_arrival: boolean;
  readonly read_up_to: string;
  readonly is_marked: boolean;
}

/** What a source adds to its notifications. */
interface Details {
  readonly record?: NotifyingRecord;
  readonly channel?: ChannelNotice;
  readonly removal?: RemovalNotice | null;
  readonly thread?: { readonly id: PostId; readonly place: string };
  readonly channelId?: UserId;
  /** The recipient has read its post, or marked it by itself. */
  readonly isRead?: boolean;
  readonly isQuiet?: boolean;
  readonly seriesId?: string;
  readonly awaitsReminder?: boolean;
  /** A post to which the rules in rules-sql.ts do not apply. */
  readonly postId?: PostId;
  readonly filterCheck?: FilterCheck;
}

/**
 * Selects everything that a client can ask about the notifications of `wanted.recipient`, apart from their actors, posts and channels. It
 * keeps their order.
 */
export const withColumns = (notifications: string): string => `
  select page.place, page.kind, page.post_id as notified_post, page.notified_at, page.details, page.actor,
    case when page.kind = 'LIKE' then (select emoji from ${live}.likes where (user_id, post_id) = (page.actor, page.post_id)) end as emoji,
    page.kind in ('FOLLOW', 'FOLLOW_REQUEST') and ${isArrival('page.actor', 'page.place')} as is_arrival,
    ${readMarkerSql('wanted.recipient')} as read_up_to, ${isMarkedSql('wanted.recipient', 'page.place')} as is_marked
  from (${notifications}) page`;

export interface CheckedRow {
  readonly row: BareRow;
  /** False if a muted word or filter hides it. */
  readonly passes: boolean;
}

export function toCheckedRow(logId: LogId, recipient: UserId, found: NotificationColumns): CheckedRow {
  const { filterCheck, thread, isRead, ...details } = found.details ?? {};
  const row: BareRow = {
    recipient,
    kind: found.kind,
    actor: found.actor,
    postId: found.notified_post,
    ...details,
    ...(thread && { thread: { id: thread.id, position: unpackPosition(logId, thread.place) } }),
    createdAt: Number(found.notified_at),
    position: unpackPosition(logId, found.place),
    emoji: found.emoji,
    isArrival: found.is_arrival,
    read: { upTo: unpackPosition(logId, found.read_up_to), isMarked: isRead ?? found.is_marked },
  };
  return { row, passes: filterCheck === undefined || passesFilters(filterCheck) };
}
