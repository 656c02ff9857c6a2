import type { LogId, UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/post-id.ts';
import { positionParameter, unpackPosition, positionOrNull, type Position } from '../../../events/position.ts';
import { readPage, type Page, type PageRange, type Rows } from '../../../projections/pages.ts';
import { plainArray, textArray, type Queryable } from '../../../projections/postgres/database.ts';
import { hiddenFrom, isHidden, type UserSql } from '../../visibility/accounts-sql.ts';
import { userColumns, userRow, type UserColumns } from '../../model/user-row.ts';
import { live } from '../../model/live-schema.ts';
import type { NotificationKind, NotificationRow, NotificationList, ReactionGroup } from './notification.ts';
import { notificationsSql, notificationList } from './list-sql.ts';
import { filterCheckSql, needsFilterCheck, passesFilters, type FilterCheck } from './new-posts.ts';
import { limits } from '../../../config/limits.ts';

/** Identifies a notification. An event notifies each user at most once. */
export interface NotificationKey {
  readonly recipient: UserId;
  readonly position: Position;
}

export interface NotificationsAsOf {
  readonly position: Position | null;
  readonly notifications: readonly (NotificationRow | null)[];
}

interface Columns extends UserColumns {
  readonly kind: NotificationKind;
  readonly recipient: UserId;
  readonly notified_post: PostId | null;
  readonly notified_at: string;
  readonly filter_check: FilterCheck | null;
}

const columnsOf = (recipient: UserSql): string => `
  page.place, page.kind, ${recipient} as recipient, page.post_id as notified_post, page.notified_at, ${userColumns},
  ${filterCheckSql(recipient)} as filter_check`;

const rows: Rows<Columns, NotificationRow> = {
  columns: columnsOf('$3::uuid'),
  from: `join ${live}.users on users.id = page.actor`,
  toRow: (logId, found) => ({
    recipient: found.recipient,
    kind: found.kind,
    actor: userRow(found),
    postId: found.notified_post,
    createdAt: Number(found.notified_at),
    position: unpackPosition(logId, found.place),
  }),
};

const checkedRows: Rows<Columns, { readonly row: NotificationRow; readonly passes: boolean }> = {
  ...rows,
  toRow: (logId, found) => ({ row: rows.toRow(logId, found), passes: passesFilters(found.filter_check) }),
};

/** Needs one statement, unless the recipient's filters remove notifications about new posts. It then reads on until the page is full. */
export async function readNotifications(
  db: Queryable,
  logId: LogId,
  recipient: UserId,
  range: PageRange,
  list: NotificationList = 'ALL',
  exceptGroups: readonly string[] = [],
): Promise<Page<NotificationRow>> {
  const read = (part: PageRange) =>
    readPage(db, logId, notificationList(list, '$4'), checkedRows, part, [recipient, textArray(exceptGroups)]);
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

/** Returns one result per key, with null if the notification does not exist or is hidden from its recipient. */
export async function findNotifications(db: Queryable, logId: LogId, keys: readonly NotificationKey[]): Promise<NotificationsAsOf> {
  const found = await db.query<{ read_at: string | null } & ((Columns & { number: string; place: string }) | { number: null })>({
    name: 'notifications-at',
    text: `
      select always.read_at, rows.*
      from (select (select place from starling.checkpoints where projection = '${live}') as read_at) always
      left join (
        select wanted.number, ${columnsOf('wanted.recipient')}
        from unnest($1::uuid[], $2::bigint[]) with ordinality as wanted (recipient, place, number)
        cross join lateral (${notificationsSql('ALL', 'wanted.recipient', (other) => isHidden('wanted.recipient', other), 'place = wanted.place')}) page
        join ${live}.users on users.id = page.actor
      ) rows on true`,
    values: [plainArray(keys.map(({ recipient }) => recipient)), plainArray(keys.map(({ position }) => positionParameter(position)))],
  });
  const notifications = keys.map((): NotificationRow | null => null);
  for (const columns of found)
    if (columns.number !== null && passesFilters(columns.filter_check))
      notifications[Number(columns.number) - 1] = rows.toRow(logId, columns);
  return { position: positionOrNull(logId, found[0]?.read_at ?? null), notifications };
}

/** Counts the notifications after a position, up to `max`. */
export async function countNotifications(
  db: Queryable,
  logId: LogId,
  recipient: UserId,
  after: Position | null,
  max: number,
  list: NotificationList = 'ALL',
): Promise<number> {
  const [found] = await db.query<{ count: string; needs_check: boolean | null }>({
    name: `count-notifications ${list}`,
    text: `with ${hiddenFrom('$3')} select count(*) as count, bool_or(${needsFilterCheck('$3')}) as needs_check
      from (${notificationList(list).entries('place > $1 order by place limit $2')}) page`,
    values: [after === null ? '-1' : positionParameter(after), max, recipient],
  });
  if (!found?.needs_check) return Number(found?.count ?? 0);
  return (await readNotifications(db, logId, recipient, { take: 'first', count: max, ...(after && { before: after }) }, list)).rows.length;
}

export async function findNewestOfGroup(db: Queryable, logId: LogId, recipient: UserId, group: ReactionGroup): Promise<Position | null> {
  const [found] = await db.query<{ place: string | null }>({
    text: `select max(place) as place from ${live}.notifications
      where recipient = $1 and kind = $2 and ($3::uuid is null or about = $3) and notified_at >= $4 and notified_at < $5 and not undone`,
    values: [recipient, group.kind, group.postId, group.since, group.until],
  });
  return positionOrNull(logId, found?.place ?? null);
}
