import { limits } from '../../../config/limits.ts';
import type { LogId, UserId } from '../../../events/ids.ts';
import { positionParameter, positionOrNull, shifted, type Position } from '../../../events/position.ts';
import { boundsOf, readPage, type List, type Page, type PageRange, type Rows } from '../../../projections/pages.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { filterValues, withoutCleared, type NotificationFilter } from './filter.ts';
import { selectPage, selectWanted } from './list-sql.ts';
import type { KindSelection, NotificationRow } from './notification.ts';
import type { ReadState } from './read-markers.ts';
import { joinActor, notificationColumns, toCheckedRow, type CheckedRow, type NotificationColumns } from './row-sql.ts';

/** Identifies a notification. An event notifies each user at most once. */
export interface NotificationKey {
  readonly recipient: UserId;
  readonly position: Position;
}

export interface NotificationsAsOf {
  readonly position: Position | null;
  readonly notifications: readonly (NotificationRow | null)[];
}

/** `$10` is the number of rows. Building this SQL takes too long to repeat it for each page. */
const listByOrder = { desc: selectPage('desc', '$10::int'), asc: selectPage('asc', '$10::int') };

const list: List = { name: 'notifications', schema: live, pageOfAnySize: (order) => listByOrder[order] };
const rows: Rows<NotificationColumns, CheckedRow> = { columns: notificationColumns('$3::uuid'), from: joinActor, toRow: toCheckedRow };

export async function readNotifications(
  db: Queryable,
  logId: LogId,
  recipient: UserId,
  range: PageRange,
  filter: NotificationFilter = {},
): Promise<Page<NotificationRow>> {
  const read = (part: PageRange) => readPage(db, logId, list, rows, withoutCleared(part, filter), [recipient, ...filterValues(filter)]);
  const page = await fillPage(read, range);
  const { take, after, before, isOneWay } = range;
  // Looking behind the cursor in the same statement would double the size of its plan.
  if (take === 'first' && after && !isOneWay)
    return { ...page, hasPreviousPage: (await read({ take: 'last', count: 0, before: shifted(after, -1) })).hasPreviousPage };
  if (take === 'last' && before && !isOneWay)
    return { ...page, hasNextPage: (await read({ take: 'first', count: 0, after: shifted(before, 1) })).hasNextPage };
  return page;
}

/** Needs one statement, unless the recipient's filters remove notifications about new posts. It then reads on until the page is full. */
async function fillPage(read: (range: PageRange) => Promise<Page<CheckedRow>>, range: PageRange): Promise<Page<NotificationRow>> {
  const isNewestFirst = range.take === 'first';
  const [cursor, hasMore] = isNewestFirst ? (['after', 'hasNextPage'] as const) : (['before', 'hasPreviousPage'] as const);
  const inReadingOrder = <Row>(all: readonly Row[]) => (isNewestFirst ? all : all.toReversed());

  const first = await read(range);
  const kept: NotificationRow[] = [];
  let last = first;
  for (;;) {
    const found = inReadingOrder(last.rows);
    for (const { row, passes } of found) if (passes) kept.push(row);
    if (kept.length >= range.count || !last[hasMore]) break;
    last = await read({ ...range, count: limits.pageSizeMax, [cursor]: found.at(-1)!.row.position });
  }
  return {
    ...first,
    rows: inReadingOrder(kept.slice(0, range.count)),
    [hasMore]: last[hasMore] || kept.length > range.count,
    // Subscriptions continue from this position, so it must come from the statement that read the newest rows.
    position: (isNewestFirst ? first : last).position,
  };
}

const notificationsAtSql = `
  select always.read_at, rows.*
  from (select (select place from starling.checkpoints where projection = '${live}') as read_at) always
  left join (
    select wanted.number, ${notificationColumns('wanted.recipient')}
    from unnest($1::uuid[], $2::bigint[]) with ordinality as wanted (recipient, place, number)
    cross join lateral (${selectWanted()}) page ${joinActor}
  ) rows on true`;

/** Returns one result per key, with null if the notification does not exist or is hidden from its recipient. */
export async function findNotifications(db: Queryable, logId: LogId, keys: readonly NotificationKey[]): Promise<NotificationsAsOf> {
  const found = await db.query<{ read_at: string | null } & ((NotificationColumns & { number: string }) | { number: null })>({
    name: 'notifications-at',
    text: notificationsAtSql,
    values: [plainArray(keys.map(({ recipient }) => recipient)), plainArray(keys.map(({ position }) => positionParameter(position)))],
  });
  const notifications = keys.map((): NotificationRow | null => null);
  for (const columns of found) {
    if (columns.number === null) continue;
    const { row, passes } = toCheckedRow(logId, columns);
    if (passes) notifications[Number(columns.number) - 1] = row;
  }
  return { position: positionOrNull(logId, found[0]?.read_at ?? null), notifications };
}

/** Counts the unread notifications, up to `max`. */
export async function countNotifications(
  db: Queryable,
  recipient: UserId,
  read: ReadState,
  max: number,
  selection: Pick<NotificationFilter, 'list' | keyof KindSelection> = {},
): Promise<number> {
  const range: PageRange = { take: 'first', count: max, before: read.upTo };
  const filter = { ...selection, except: read.singles.map((position) => ({ position })) };
  const [found] = await db.query<{ count: string; checks: string }>({
    name: 'count-notifications',
    text: `select count(*) as count, count(details -> 'filterCheck') as checks from (${listByOrder.asc}) page`,
    values: [...boundsOf(range), recipient, ...filterValues(filter), max],
  });
  if (Number(found!.checks) === 0) return Number(found!.count);
  return (await readNotifications(db, read.upTo.logId, recipient, range, filter)).rows.length;
}
