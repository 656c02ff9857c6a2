import { limits } from '../../../config/limits.ts';
import { comparePositions, unpackPosition, positionParameter, type Position } from '../../../events/position.ts';
import { resumePosition, type ResumeArguments } from '../../../gateway/cursors.ts';
import { startOfLog } from '../../../gateway/connections.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import type { LiveStream } from '../../../gateway/live/live-stream.ts';
import type { Page, PageRange } from '../../../projections/pages.ts';
import type { Context } from '../../model/context.ts';
import { waitForAtLeast, type AtLeast } from '../../model/read-your-writes.ts';
import type { Result } from '../../model/result.ts';
import type { NotificationItem } from '../timelines/subscriptions/items.ts';
import { countNotifications, findNewestOfGroup, readNotifications } from './queries.ts';
import type { NotificationList, NotificationRow, ReactionGroup } from './notification.ts';
import { changeRelationship, type OtherUserInput, type RelationshipResult } from '../../graph/relationships/service.ts';

/** The unread count is capped at this number. */
const unreadMax = 100;

interface ListSelection {
  readonly only?: NotificationList | null;
}

export async function listNotifications(
  context: Context,
  range: PageRange,
  { only, exceptGroups, atLeast }: ListSelection & AtLeast & { readonly exceptGroups?: readonly string[] | null },
): Promise<Page<NotificationRow>> {
  const { database, logId } = context.services;
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  return readNotifications(database, logId, viewerId, range, only ?? 'ALL', checkGroups(exceptGroups ?? []));
}

/** Returns null unless the id belongs to one of the viewer's notifications. */
export async function getNotification({ services, viewerId }: Context, id: string): Promise<NotificationRow | null> {
  const [, number = '', recipient] = /^(\d{18})-(.+)$/.exec(id) ?? [];
  const position = services.numericIds.parse(number);
  if (position === undefined || viewerId === null || recipient !== viewerId) return null;
  const older = { ...position, index: position.index - 1 };
  const findIn = async (list: NotificationList) => {
    const { rows } = await readNotifications(services.database, services.logId, viewerId, { take: 'last', count: 1, before: older }, list);
    return rows.find((row) => comparePositions(row.position, position) === 0);
  };
  return (await findIn('ALL')) ?? (await findIn('STRANGERS')) ?? null;
}

/** Where to start reading the viewer's list to find the group. The notification at that position may itself be hidden. */
export function getNewestOfGroup(context: Context, group: ReactionGroup): Promise<Position | null> {
  return findNewestOfGroup(context.services.database, context.services.logId, viewerOf(context), group);
}

/** Exempts a user from the viewer's setting `strangersApart`, without following them. */
export function acceptNotificationSender(context: Context, input: OtherUserInput): Promise<RelationshipResult> {
  return changeRelationship(context, input, (senderId) => ({ type: 'AcceptNotificationSender', senderId }));
}

export async function countUnreadNotifications(context: Context, { only, atLeast }: ListSelection & AtLeast): Promise<number> {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  const { database, logId } = context.services;
  return countNotifications(database, logId, viewerId, await getReadMarker(context), unreadMax, only ?? 'ALL');
}

export function watchNotifications(context: Context, args: ResumeArguments): LiveStream<NotificationItem> {
  const { services } = context;
  return services.liveFeed.notifications(viewerOf(context), resumePosition(args, 'notifications', services));
}

/** The position up to which the viewer has read their notifications. */
export function getReadMarker(context: Context): Promise<Position> {
  const { readMarkers, logId } = context.services;
  return context.loaders.once('read mark', async () => {
    const place = await readMarkers.find(viewerOf(context));
    return place === null ? startOfLog(logId) : unpackPosition(logId, place);
  });
}

/** The marker never moves back. */
export async function markNotificationsRead(context: Context, upTo: Position): Promise<Result> {
  await context.services.readMarkers.set(viewerOf(context), positionParameter(upTo));
  return { ok: true };
}

function checkGroups(groups: readonly string[]): readonly string[] {
  if (groups.length <= limits.pageSizeMax && groups.every((group) => /^(?:LIKE|REPOST)-[\da-f-]{36}$/.test(group))) return groups;
  throw badUserInput(`"exceptGroups" can have at most ${limits.pageSizeMax} values of Notification.group.`);
}
