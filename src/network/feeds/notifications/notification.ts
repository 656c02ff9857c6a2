import type { UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { comparePositions, type Position } from '../../../events/position.ts';
import type { UserRow } from '../../model/rows/user-row.ts';
import { Edge } from '../../../gateway/connections.ts';
import type { DataJson } from '../../model/values/data.ts';
import type { NumericIds } from '../../../events/numeric-ids.ts';
import { shownEmoji } from '../../content/reactions/setting.ts';
import type { CurrentSettings } from '../../model/settings/current-settings.ts';

/** The kinds that are rows of the table `notifications`. */
export const storedKinds = ['FOLLOW', 'LIKE', 'REPOST', 'REPLY', 'CONVERSATION', 'QUOTE'] as const;

/** The kinds that the Mastodon API has too. */
export const commonKinds = [...storedKinds, 'FOLLOW_REQUEST', 'MENTION', 'EDIT', 'POLL', 'POST'] as const;

export const channelKinds = [
  'CHANNEL_INVITATION',
  'CHANNEL_INVITATION_ACCEPTED',
  'CHANNEL_INVITATION_DECLINED',
  'CHANNEL_REQUEST',
  'CHANNEL_REQUEST_APPROVED',
  'CHANNEL_REQUEST_DECLINED',
  'CHANNEL_POST_REMOVED',
  'CHANNEL_MANAGER_APPOINTED',
] as const;

export const moderationKinds = ['POST_REMOVED', 'POST_RESTORED', 'OWNERSHIP_TRANSFERRED', 'JOINED_BY_LINK'] as const;

export type CommonKind = (typeof commonKinds)[number];
export type ChannelKind = (typeof channelKinds)[number];
export type ModerationKind = (typeof moderationKinds)[number];
export type NotificationKind = CommonKind | ChannelKind | ModerationKind | 'FOLLOW_ACCEPTED' | 'RECORD' | 'THREAD';

/** Counts of unread notifications stop at this number. */
export const unreadMax = 100;

/** Each `include` option leaves its kinds out if it is false. */
export interface Inclusions {
  readonly includeRecords?: boolean | null | undefined;
  readonly includeChannels?: boolean | null | undefined;
  readonly includeModeration?: boolean | null | undefined;
  /** Adds `THREAD`. Selecting that kind also takes away the `REPLY` and `CONVERSATION` notifications that it stands for. */
  readonly groupThreads?: boolean | null | undefined;
}

export interface KindSelection extends Inclusions {
  /** Exactly these kinds, whatever the inclusions say. */
  readonly kinds?: readonly NotificationKind[] | null | undefined;
}

/** The result has no duplicates. */
export function selectedKinds({
  kinds,
  includeRecords,
  includeChannels,
  includeModeration,
  groupThreads,
}: KindSelection): NotificationKind[] {
  if (kinds) return [...new Set(kinds)];
  return [
    ...commonKinds,
    'FOLLOW_ACCEPTED',
    ...(includeRecords === false ? [] : (['RECORD'] as const)),
    ...(includeChannels === false ? [] : channelKinds),
    ...(includeModeration === false ? [] : moderationKinds),
    ...(groupThreads ? (['THREAD'] as const) : []),
  ];
}

export const isCommonKind = (kind: NotificationKind): kind is CommonKind => (commonKinds as readonly string[]).includes(kind);

export interface Notification {
  readonly recipient: UserId;
  readonly kind: NotificationKind;
  readonly actor: UserRow;
  /** Null for a follow, a follow request, a removal and the kinds about channels. */
  readonly postId: PostId | null;
  readonly record?: NotifyingRecord;
  readonly channel?: ChannelNotice;
  readonly removal?: RemovalNotice | null;
  readonly thread?: ThreadNotice;
  /** The channel of a `POST`. */
  readonly channelId?: UserId;
  /** It is listed but alerts no device: an invitation from a stranger, or a restoration, post or reply that closely follows another. */
  readonly isQuiet?: boolean;
  /** The thread or channel in whose series of unread posts it can take part. Lists omit it. */
  readonly seriesId?: string;
  /** Its series may have caused a push notification within the last hour. */
  readonly awaitsReminder?: boolean;
  readonly createdAt: number;
  readonly position: Position;
}

export interface NotificationRow extends Notification {
  /** That of a `LIKE`, as it is stored. Use `emojiOf`. */
  readonly emoji: string | null;
  /** It is the follow with which a new member's account was created, from the recipient's invitation. */
  readonly isArrival: boolean;
  /** The recipient's read marker, and whether they have marked this notification by itself, or, with `groupThreads`, read its post. */
  readonly read: { readonly upTo: Position; readonly isMarked: boolean };
}

/** A row as the statement of a page returns it. Its actor usually comes from the hydration cache. */
export type BareRow = Omit<NotificationRow, 'actor'> & { readonly actor: UserId };

export interface ThreadNotice {
  readonly id: PostId;
  /** The position of the reply that it shows. In a list, that can be earlier than the notification's own. */
  readonly position: Position;
}

/** The position that identifies a notification, and that read markers refer to. */
export const causeOf = ({ position, thread }: Pick<Notification, 'position' | 'thread'>): Position => thread?.position ?? position;

export const isUnread = (row: Omit<NotificationRow, 'actor'>, upTo = row.read.upTo): boolean =>
  !row.read.isMarked && comparePositions(causeOf(row), upTo) > 0;

export const emojiOf = (settings: CurrentSettings, { kind, emoji }: NotificationRow): string | null =>
  kind === 'LIKE' ? shownEmoji(settings, emoji) : null;

export interface NotifyingRecord {
  readonly collection: string;
  readonly key: string;
  readonly data: DataJson | null;
}

/** What a notification about a channel adds to the usual fields. */
export interface ChannelNotice {
  readonly id: UserId;
  readonly name: string;
}

export interface RemovalNotice {
  readonly postId: PostId;
  readonly reason: string | null;
}

/** `STRANGERS` has notifications from users the recipient does not follow. With `strangersApart`, `ALL` and `MENTIONS` exclude those. */
export type NotificationList = 'ALL' | 'MENTIONS' | 'STRANGERS';

/** Queries and subscriptions return the same edge. */
export function notificationEdge(row: NotificationRow): Edge<NotificationRow> {
  return new Edge('notifications', row.position, row.actor.id, row);
}

export const notificationId = (numericIds: NumericIds, row: Pick<Notification, 'recipient' | 'position' | 'thread'>): string =>
  `${numericIds.format(causeOf(row))}-${row.recipient}`;
