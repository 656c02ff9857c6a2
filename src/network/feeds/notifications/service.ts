import { limits } from '../../../config/limits.ts';
import { shifted, type Position } from '../../../events/position.ts';
import { resumePosition, type ResumeArguments } from '../../../gateway/cursors.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import type { LiveStream } from '../../../gateway/live/live-stream.ts';
import type { Page, PageRange } from '../../../projections/pages.ts';
import type { Context } from '../../model/context.ts';
import { waitForAtLeast, type AtLeast } from '../../model/read-your-writes.ts';
import type { Result } from '../../model/result.ts';
import type { NotificationItem } from '../timelines/subscriptions/items.ts';
import { readPage, readUnreadCount } from './cached-reads.ts';
import { findNotifications, readNotifications } from './queries.ts';
import type { NotificationFilter, ReactionGroup } from './filter.ts';
import { isGroup } from './group.ts';
import { findGroupBounds, findSkippingBound, summarizeGroups, type Bounds, type GroupSummary } from './group-queries.ts';
import { selectedKinds, type KindSelection, type NotificationList, type NotificationRow } from './notification.ts';
import { changeRelationship, type OtherUserInput, type RelationshipResult } from '../../graph/relationships/service.ts';
import type { ReadState } from './read-markers.ts';

/** The unread count is capped at this number. */
const unreadMax = 100;

const notificationIdPattern = /^(\d{18})-(.+)$/;

interface ListSelection extends KindSelection {
  readonly only?: NotificationList | null;
}

const toSelection = ({ only, ...selection }: ListSelection) => ({ list: only ?? 'ALL', ...selection });

export async function listNotifications(
  context: Context,
  range: PageRange,
  { exceptGroups, atLeast, ...selection }: ListSelection & AtLeast & { readonly exceptGroups?: readonly string[] | null },
): Promise<Page<NotificationRow>> {
  viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  const except = checkGroups(exceptGroups ?? []).map((group) => ({ group }));
  return readPage(context, range, { ...toSelection(selection), except });
}

export function filterNotifications(context: Context, range: PageRange, filter: NotificationFilter): Promise<Page<NotificationRow>> {
  return readPage(context, range, filter);
}

/** Returns null unless the id belongs to one of the viewer's notifications. */
export async function getNotification({ services, viewerId }: Context, id: string): Promise<NotificationRow | null> {
  const [, number = '', recipient] = notificationIdPattern.exec(id) ?? [];
  const position = services.numericIds.parse(number);
  if (position === undefined || viewerId === null || recipient !== viewerId) return null;
  const { database, logId } = services;
  const range = { take: 'first', count: 1, after: shifted(position, 1), before: shifted(position, -1), isOneWay: true } as const;
  const { rows } = await readNotifications(database, logId, viewerId, range, { includesStrangers: true });
  if (rows[0]) return rows[0];
  // A list has only the latest notification of a thread.
  return (await findNotifications(database, logId, [{ recipient: viewerId, position, groupThreads: true }])).notifications[0] ?? null;
}

export function getGroupSummaries(
  context: Context,
  groups: readonly ReactionGroup[],
  page: Bounds,
  filter: NotificationFilter,
): Promise<(GroupSummary | undefined)[]> {
  return summarizeGroups(context.services.database, context.services.logId, viewerOf(context), groups, page, filter);
}

export function getSkippingBound(context: Context, kinds: readonly ReactionGroup['kind'][], range: PageRange): Promise<Position | null> {
  return findSkippingBound(context.services.database, context.services.logId, viewerOf(context), kinds, range);
}

export function getGroupBounds(context: Context, group: ReactionGroup): Promise<Required<Bounds> | undefined> {
  return findGroupBounds(context.services.database, context.services.logId, viewerOf(context), group);
}

/** Exempts a user from the viewer's setting `strangersApart`, without following them. */
export function acceptNotificationSender(context: Context, input: OtherUserInput): Promise<RelationshipResult> {
  return changeRelationship(context, input, (senderId) => ({ type: 'AcceptNotificationSender', senderId }));
}

export async function countUnreadNotifications(context: Context, { atLeast, ...selection }: ListSelection & AtLeast): Promise<number> {
  viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  return readUnreadCount(context, unreadMax, toSelection(selection));
}

export function watchNotifications(context: Context, args: ResumeArguments & KindSelection): LiveStream<NotificationItem> {
  const { services } = context;
  return services.liveFeed.notifications(viewerOf(context), resumePosition(args, 'notifications', services), selectedKinds(args));
}

export function getReadState(context: Context): Promise<ReadState> {
  return context.loaders.once('read state', () => context.services.readMarkers.find(viewerOf(context)));
}

/** The position up to which the viewer has read all notifications. */
export async function getReadMarker(context: Context): Promise<Position> {
  return (await getReadState(context)).upTo;
}

/** The marker never moves back. */
export async function markNotificationsRead(context: Context, upTo: Position): Promise<Result> {
  const { readMarkers, readWatchers } = context.services;
  await readMarkers.set(viewerOf(context), upTo);
  await readWatchers.publish(viewerOf(context));
  return { ok: true };
}

/** Does nothing unless the viewer has this notification, which may have been undone since a device showed it. */
export async function markNotificationRead(context: Context, id: string): Promise<Result> {
  const viewerId = viewerOf(context);
  const { readMarkers, readWatchers } = context.services;
  if (!notificationIdPattern.test(id)) throw badUserInput('"id" must be the id of a notification.');
  const notification = await getNotification(context, id);
  if (notification === null) return { ok: true };
  await readMarkers.add(viewerId, notification.position);
  await readWatchers.publish(viewerId);
  return { ok: true };
}

function checkGroups(groups: readonly string[]): readonly string[] {
  if (groups.length <= limits.pageSizeMax && groups.every(isGroup)) return groups;
  throw badUserInput(`"exceptGroups" can have at most ${limits.pageSizeMax} values of Notification.group.`);
}
