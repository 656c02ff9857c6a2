import type { LogId, UserId } from '../../../../../src/events/ids.ts';
import type { PostId } from '../../../../../src/network/model/values/post-id.ts';
import { positionParameter, unpackPosition, positionOrNull, shifted, type Position } from '../../../../../src/events/position.ts';
import { boundsOf, readPage, type Page, type PageRange, type Rows } from '../../../../../src/projections/pages.ts';
import { plainArray, type Queryable } from '../../../../../src/projections/postgres/database.ts';
import { hiddenFrom, isHidden, type UserSql } from '../../../../../src/network/visibility/accounts-sql.ts';
import { userColumns, userRow, type UserColumns } from '../../../../../src/network/model/rows/user-row.ts';
import { live } from '../../../../../src/network/model/sql/live-schema.ts';
import {
  isChannelKind,
  selectedKinds,
  type KindSelection,
  type NotificationKind,
  type Notification,
  type NotifyingRecord,
  type ChannelNotice,
} from '../../../../../src/network/feeds/notifications/notification.ts';
import { notificationsSql, notificationList, type ReaderSql } from './list-sql.ts';
import { shortNotificationList } from './short-list-sql.ts';
import { filterValues, noFilter, withoutCleared, type NotificationFilter } from '../../../../../src/network/feeds/notifications/filter.ts';
import { filterCheckSql, needsFilterCheck, passesFilters, type FilterCheck } from './new-posts.ts';
import { limits } from '../../../../../src/config/limits.ts';
import { recordSql } from './of-records.ts';
import { channelNoticeSql } from './of-channels-sql.ts';
import type { ReadState } from '../../../../../src/network/feeds/notifications/read-markers.ts';

/** Identifies a notification. An event notifies each user at most once. */
export interface NotificationKey {
  readonly recipient: UserId;
  readonly position: Position;
}

export interface NotificationsAsOf {
  readonly position: Position | null;
  readonly notifications: readonly (Notification | null)[];
}

interface Columns extends UserColumns {
  readonly kind: NotificationKind;
  readonly recipient: UserId;
  readonly notified_post: PostId | null;
  readonly notified_at: string;
  readonly record: NotifyingRecord | null;
  readonly channel?: ChannelNotice | null;
  readonly filter_check: FilterCheck | null;
}

const commonColumnsOf = (recipient: UserSql): string =>
  `page.place, page.kind, ${recipient} as recipient, page.post_id as notified_post, page.notified_at, ${userColumns}`;

const columnsOf = (recipient: UserSql, readsChannels: boolean): string => `${commonColumnsOf(recipient)},
  ${recordSql(recipient)} as record, ${readsChannels ? `${channelNoticeSql(recipient)} as channel,` : ''} ${filterCheckSql(recipient)} as filter_check`;

const rows: Omit<Rows<Columns, Notification>, 'columns'> = {
  from: `join ${live}.users on users.id = page.actor`,
  toRow: (logId, found) => ({
    recipient: found.recipient,
    kind: found.kind,
    actor: userRow(found),
    postId: found.notified_post,
    ...(found.record && { record: found.record }),
    ...(found.channel && { channel: found.channel }),
    createdAt: Number(found.notified_at),
    position: unpackPosition(logId, found.place),
  }),
};

interface CheckedRow {
  readonly row: Notification;
  readonly passes: boolean;
}

function defineVariant(readsChannels: boolean) {
  const checkedRows: Rows<Columns, CheckedRow> = {
    ...rows,
    columns: columnsOf('$3::uuid', readsChannels),
    toRow: (logId, found) => ({ row: rows.toRow(logId, found), passes: passesFilters(found.filter_check) }),
  };
  return { list: notificationList(readsChannels), checkedRows };
}

const [plain, withChannels] = [defineVariant(false), defineVariant(true)];
const variantFor = (selection: KindSelection) => (selectedKinds(selection).some(isChannelKind) ? withChannels : plain);

const shortRows: Rows<Columns & { readonly is_certain: boolean }, Notification | undefined> = {
  ...rows,
  // The row after the page counts too, because it decides whether there is a next page.
  columns: `${commonColumnsOf('$3::uuid')}, not exists (select from page where kind is null) as is_certain`,
  toRow: (logId, found) => (found.is_certain ? rows.toRow(logId, found) : undefined),
};

/** Returns undefined if the page needs the full statement. */
async function readCommonPage(db: Queryable, logId: LogId, recipient: UserId, range: PageRange, filter: NotificationFilter) {
  // Only the full statement has the index lookups for one actor.
  if (range.take !== 'first' || range.count === 0 || filter.actorId) return undefined;
  const values = [recipient, ...Object.values(filterValues(filter))];
  const page = await readPage(db, logId, shortNotificationList, shortRows, withoutCleared(range, filter), values);
  return page.rows.every((row) => row !== undefined) ? { ...page, rows: page.rows } : undefined;
}

export async function readNotifications(
  db: Queryable,
  logId: LogId,
  recipient: UserId,
  range: PageRange,
  filter: NotificationFilter = {},
): Promise<Page<Notification>> {
  const { list, checkedRows } = variantFor(filter);
  const read = (part: PageRange) =>
    readPage(db, logId, list, checkedRows, withoutCleared(part, filter), [recipient, ...Object.values(filterValues(filter))]);
  const page = (await readCommonPage(db, logId, recipient, range, filter)) ?? (await fillPage(read, range));
  const { take, after, before, isOneWay } = range;
  // Looking behind the cursor in the same statement would double the size of its plan.
  if (take === 'first' && after && !isOneWay)
    return { ...page, hasPreviousPage: (await read({ take: 'last', count: 0, before: shifted(after, -1) })).hasPreviousPage };
  if (take === 'last' && before && !isOneWay)
    return { ...page, hasNextPage: (await read({ take: 'first', count: 0, after: shifted(before, 1) })).hasNextPage };
  return page;
}

/** Needs one statement, unless the recipient's filters remove notifications about new posts. It then reads on until the page is full. */
async function fillPage(read: (range: PageRange) => Promise<Page<CheckedRow>>, range: PageRange): Promise<Page<Notification>> {
  const isNewestFirst = range.take === 'first';
  const [cursor, hasMore] = isNewestFirst ? (['after', 'hasNextPage'] as const) : (['before', 'hasPreviousPage'] as const);
  const inReadingOrder = <Row>(all: readonly Row[]) => (isNewestFirst ? all : all.toReversed());

  const first = await read(range);
  const kept: Notification[] = [];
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

const wantedReader: ReaderSql = {
  recipient: 'wanted.recipient',
  hides: (other) => isHidden('wanted.recipient', other),
  filter: noFilter,
  readsChannels: true,
};

/** Returns one result per key, with null if the notification does not exist or is hidden from its recipient. */
export async function findNotifications(db: Queryable, logId: LogId, keys: readonly NotificationKey[]): Promise<NotificationsAsOf> {
  const found = await db.query<{ read_at: string | null } & ((Columns & { number: string; place: string }) | { number: null })>({
    name: 'former-at',
    text: `
      select always.read_at, rows.*
      from (select (select place from starling.checkpoints where projection = '${live}') as read_at) always
      left join (
        select wanted.number, ${columnsOf('wanted.recipient', true)}
        from unnest($1::uuid[], $2::bigint[]) with ordinality as wanted (recipient, place, number)
        cross join lateral (${notificationsSql(wantedReader, 'place = wanted.place', 'asc', '1')}) page
        join ${live}.users on users.id = page.actor
      ) rows on true`,
    values: [plainArray(keys.map(({ recipient }) => recipient)), plainArray(keys.map(({ position }) => positionParameter(position)))],
  });
  const notifications = keys.map((): Notification | null => null);
  for (const columns of found)
    if (columns.number !== null && passesFilters(columns.filter_check))
      notifications[Number(columns.number) - 1] = rows.toRow(logId, columns);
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
  const { list } = variantFor(selection);
  const [found] = await db.query<{ count: string; needs_check: boolean | null }>({
    name: `count-${list.name}`,
    text: `with ${hiddenFrom('$3')} select count(*) as count, bool_or(${needsFilterCheck('$3')}) as needs_check
      from (${list.pageOfAnySize('asc', '$10::int')}) page`,
    values: [...boundsOf(range), recipient, ...Object.values(filterValues(filter)), max],
  });
  if (!found?.needs_check) return Number(found?.count ?? 0);
  return (await readNotifications(db, read.upTo.logId, recipient, range, filter)).rows.length;
}
