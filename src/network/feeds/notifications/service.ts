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
import { readCachedCount, readPage } from './cached-reads.ts';
import { findNotifications, readNotificationCount, readNotifications } from './queries.ts';
import type { NotificationFilter } from './filter.ts';
import { groupKeyOf, isTimelessKey } from './groups/rule.ts';
import { selectedKinds, unreadMax, type KindSelection, type NotificationList, type NotificationRow } from './notification.ts';
import { changeRelationship, type OtherUserInput, type RelationshipResult } from '../../graph/relationships/service.ts';
import type { ReadState } from './read-markers.ts';
import type { UserId } from '../../../events/ids.ts';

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
  return rows[0] ?? findInThread({ services }, viewerId, position);
}

/** A list has only the latest notification of a thread. */
async function findInThread(
  { services }: Pick<Context, 'services'>,
  recipient: UserId,
  position: Position,
): Promise<NotificationRow | null> {
  return (
    (await findNotifications(services.database, services.logId, [{ recipient, position, groupThreads: true }])).notifications[0] ?? null
  );
}

/** Exempts a user from the viewer's setting `strangersApart`, without following them. */
export function acceptNotificationSender(context: Context, input: OtherUserInput): Promise<RelationshipResult> {
  return changeRelationship(context, input, (senderId) => ({ type: 'AcceptNotificationSender', senderId }));
}

export async function countUnreadNotifications(context: Context, { atLeast, ...selection }: ListSelection & AtLeast): Promise<number> {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  const wanted = toSelection(selection);
  return readCachedCount(context, wanted, (read) => readNotificationCount(context.services.database, viewerId, read, unreadMax, wanted));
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
  const mayBeInThread = notification.kind === 'REPLY' || notification.kind === 'CONVERSATION';
  const grouped = (mayBeInThread && (await findInThread(context, viewerId, notification.position))) || notification;
  await readMarkers.add(viewerId, notification.position, groupKeyOf(grouped));
  await readWatchers.publish(viewerId);
  return { ok: true };
}

function checkGroups(groups: readonly string[]): readonly string[] {
  if (groups.length <= limits.pageSizeMax && groups.every(isTimelessKey)) return groups;
  throw badUserInput(`"exceptGroups" can have at most ${limits.pageSizeMax} values of Notification.group.`);
}
