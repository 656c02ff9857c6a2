import { limits } from '../../../config/limits.ts';
import { comparePositions, type Position } from '../../../events/position.ts';
import { getNotification, listNotifications } from '../../../network/feeds/notifications/service.ts';
import { mastodonTypeByKind } from '../../../network/feeds/web-push/apps/notification-types.ts';
import type { Context } from '../../../network/model/context.ts';
import type { PageRange } from '../../../projections/pages.ts';
import { findUserByNumericId } from '../ids.ts';
import { findNotifyingMessage, notifyingMessages } from '../messages.ts';
import { fromPages, mergeReaders, type Reader } from '../readers.ts';
import type { Call } from '../route.ts';
import { dismissals, isDismissed } from './dismissals.ts';
import { actorOf, typeOf, type NotificationSource } from './group-key.ts';
import type { NumericIds } from '../../../events/numeric-ids.ts';

/** The notifications that a request asks for: those of `read` that are wanted. */
export interface Selection {
  readonly numericIds: NumericIds;
  readonly read: Reader<NotificationSource>;
  readonly isWanted: (row: NotificationSource) => boolean;
}

/** As in Mastodon, `account_id` includes filtered notifications. Apps use it to open a notification request. */
export async function selectNotifications({ params, context }: Call): Promise<Selection> {
  const [only, except, from] = [params.list('types'), params.list('exclude_types'), params.text('account_id')];
  const types = Object.values(mastodonTypeByKind).filter((type) => (only.length === 0 || only.includes(type)) && !except.includes(type));
  const [dismissed, actor] = await Promise.all([
    dismissals.read(context),
    from === undefined ? undefined : findUserByNumericId(from, context),
  ]);
  const { numericIds } = context.services;
  if (types.length === 0 || actor === null) return { read: mergeReaders([]), isWanted: () => false, numericIds };
  const list = types.every((type) => type === 'mention') ? 'MENTIONS' : 'ALL';
  const includesFiltered = params.flag('include_filtered') ?? params.has('account_id');
  const lists = includesFiltered ? ([list, 'STRANGERS'] as const) : ([list] as const);
  const readers = lists.map((each) => fromPages((range) => listNotifications(context, range, { only: each })));
  const read = mergeReaders<NotificationSource>([...readers, ...(types.includes('mention') ? [notifyingMessages(context)] : [])]);
  const cleared = numericIds.parseBound(dismissed.get('all') ?? '');
  return {
    read: (range) =>
      read(cleared && (!range.before || comparePositions(range.before, cleared) < 0) ? { ...range, before: cleared } : range),
    isWanted: (row) => types.includes(typeOf(row)) && (!actor || actor.id === actorOf(row).id) && !isDismissed(row, dismissed, numericIds),
    numericIds,
  };
}

export async function findNotification(id: string, context: Context): Promise<NotificationSource | undefined> {
  const row = (await getNotification(context, `${id}-${context.viewerId}`)) ?? (await findNotifyingMessage(id, context));
  return row && !isDismissed(row, await dismissals.read(context), context.services.numericIds) ? row : undefined;
}

/**
 * Passes rows to `visit` in reading order, until it returns false or `limits.notificationsScannedMax` rows were read. Returns the position
 * from which to continue, or undefined at the end of the list.
 */
export async function scan<Row extends NotificationSource>(
  read: Reader<Row>,
  range: Omit<PageRange, 'count'>,
  visit: (row: Row) => boolean,
): Promise<Position | undefined> {
  const isNewestFirst = range.take === 'first';
  let reached: Position | undefined;
  for (let scanned = 0; scanned < limits.notificationsScannedMax; scanned += limits.pageSizeMax) {
    const slice = await read({ ...range, count: limits.pageSizeMax, ...(reached && { [isNewestFirst ? 'after' : 'before']: reached }) });
    for (const row of isNewestFirst ? slice.rows : slice.rows.toReversed()) {
      if (!visit(row)) return reached;
      reached = row.position;
    }
    reached = slice.continuesAt;
    if (reached === undefined) break;
  }
  return reached;
}
