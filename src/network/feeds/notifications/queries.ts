import { limits } from '../../../config/limits.ts';
import type { LogId, UserId } from '../../../events/ids.ts';
import { positionParameter, positionOrNull, shifted, type Position } from '../../../events/position.ts';
import { boundsOf, type Order, type Page, type PageRange } from '../../../projections/pages.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { hasExpiringFilter } from '../../graph/filters/queries.ts';
import { findUsersById } from '../../identity/accounts/queries.ts';
import { userColumns, userRow, type UserColumns, type UserRow } from '../../model/rows/user-row.ts';
import { live } from '../../model/sql/live-schema.ts';
import { sharedStatement } from '../../model/sql/shared-statement.ts';
import { filterValues, noFilter, withoutCleared, type NotificationFilter } from './filter.ts';
import { pageParameters, selectOne, selectPage, wantedPage, type PageParameter } from './list-sql.ts';
import { isUnread, type BareRow, type Inclusions, type KindSelection, type NotificationRow } from './notification.ts';
import { newPostSource } from './new-posts.ts';
import { threadSource } from './of-threads.ts';
import type { ReadState } from './read-markers.ts';
import { toCheckedRow, withColumns, type CheckedRow, type NotificationColumns } from './row-sql.ts';

/** Identifies a notification. An event notifies each user at most once. */
export interface NotificationKey {
  readonly recipient: UserId;
  readonly position: Position;
  readonly groupThreads?: Inclusions['groupThreads'];
}

export interface NotificationsAsOf {
  readonly position: Position | null;
  readonly notifications: readonly (NotificationRow | null)[];
}

/** What decides how long a page or a count stays right. */
export interface Validity {
  readonly position: Position | null;
  /** The recipient follows a thread, or is notified about someone's posts, so a new post can concern them without naming them. */
  readonly followsPosts: boolean;
  /** It can change with time alone. */
  readonly expires: boolean;
}

export interface BarePage extends Page<BareRow>, Validity {
  /** The recipient has marked notifications one by one. */
  readonly hasMarks: boolean;
}

export type CountSelection = Pick<NotificationFilter, 'list' | keyof KindSelection>;

type CheckedPage = Omit<BarePage, 'rows'> & { readonly rows: readonly CheckedRow[] };

/** A page or key without notifications has one row, with only the checkpoint. */
type Found = { readonly read_at: string | null } & (NotificationColumns | { readonly place: null });

const checkpointSql = `(select place from starling.checkpoints where projection = '${live}') as read_at`;

type ValidityColumns = { readonly read_at: string | null; readonly follows_posts: boolean; readonly expires: boolean };

const asker = { recipient: 'asked.viewer', filter: noFilter(true) } as const;
const validityColumns = `${checkpointSql}, ${threadSource.hasRows(asker)} or ${newPostSource.hasRows(asker)} as follows_posts,
  ${hasExpiringFilter(asker.recipient)} as expires`;

const toValidity = (logId: LogId, { read_at, follows_posts, expires }: ValidityColumns): Validity => ({
  position: positionOrNull(logId, read_at),
  followsPosts: follows_posts,
  expires,
});

const definePages = (order: Order) =>
  sharedStatement<Found & ValidityColumns & { readonly has_marks: boolean }, PageParameter>(
    `notifications ${order}`,
    pageParameters,
    `select validity.*, rows.* from (select ${validityColumns},
        exists (select from starling.read_notifications where user_id = asked.viewer) as has_marks offset 0) validity,
      ${wantedPage} left join lateral (${withColumns(selectPage(order))} offset 0) rows on true`,
  );

const selectPages = { first: definePages('desc'), last: definePages('asc') };

/**
 * A notification can stand above the read marker although its post is read. There can be any number of those, so only the newest
 * notifications are examined.
 */
const isReadElsewhere = `(details ->> 'isRead')::boolean or (details #>> '{thread,place}')::bigint <= wanted.above`;

const selectCounts = sharedStatement<{ count: number; checks: number } & ValidityColumns, PageParameter>(
  'count-notifications',
  pageParameters,
  `select ${validityColumns},
    count(*) filter (where (${isReadElsewhere}) is not true)::int as count, count(details -> 'filterCheck')::int as checks
  from ${wantedPage}, lateral (${selectPage('desc')}) page`,
);

function pageValues(recipient: UserId, range: PageRange, size: number, filter: NotificationFilter) {
  const [below, above] = boundsOf(withoutCleared(range, filter));
  return { viewer: recipient, below, above, size: String(size), ...filterValues(filter) };
}

/** `readBarePage`, and a statement for the actors. */
export async function readNotifications(...args: Parameters<typeof readBarePage>): Promise<Page<NotificationRow>> {
  const page = await readBarePage(...args);
  return withActors(
    page,
    await findUsersById(
      args[0],
      page.rows.map(({ actor }) => actor),
    ),
  );
}

/** `actors` has one entry for each row. It is null for an account that has been suspended or deleted since the page was read. */
export function withActors(page: Page<BareRow>, actors: readonly (UserRow | null)[]): Page<NotificationRow> {
  return { ...page, rows: page.rows.flatMap((row, index) => (actors[index] ? { ...row, actor: actors[index] } : [])) };
}

/** Needs one statement, unless you ask whether there are notifications behind the cursor, or `fillPage` has to read on. */
export async function readBarePage(
  db: Queryable,
  logId: LogId,
  recipient: UserId,
  range: PageRange,
  filter: NotificationFilter = {},
): Promise<BarePage> {
  async function read(part: PageRange): Promise<CheckedPage> {
    const found = await selectPages[part.take](db, pageValues(recipient, part, part.count + 1, filter));
    const all = found.flatMap((columns) => (columns.place === null ? [] : toCheckedRow(logId, recipient, columns)));
    const [rows, hasMore, isFirst] = [all.slice(0, part.count), all.length > part.count, part.take === 'first'];
    const validity = { ...toValidity(logId, found[0]!), hasMarks: found[0]!.has_marks };
    return { rows: isFirst ? rows : rows.toReversed(), hasNextPage: isFirst && hasMore, hasPreviousPage: !isFirst && hasMore, ...validity };
  }
  const page = await fillPage(read, range);
  const { take, after, before, isOneWay } = range;
  // Looking behind the cursor in the same statement would double the size of its plan.
  if (take === 'first' && after && !isOneWay)
    return { ...page, hasPreviousPage: (await read({ take: 'last', count: 0, before: shifted(after, -1) })).hasPreviousPage };
  if (take === 'last' && before && !isOneWay)
    return { ...page, hasNextPage: (await read({ take: 'first', count: 0, after: shifted(before, 1) })).hasNextPage };
  return page;
}

/** If the recipient's filters remove notifications about new posts, this reads on until the page is full. */
async function fillPage(read: (range: PageRange) => Promise<CheckedPage>, range: PageRange): Promise<BarePage> {
  const isNewestFirst = range.take === 'first';
  const [cursor, hasMore] = isNewestFirst ? (['after', 'hasNextPage'] as const) : (['before', 'hasPreviousPage'] as const);
  const inReadingOrder = <Row>(all: readonly Row[]) => (isNewestFirst ? all : all.toReversed());

  const first = await read(range);
  const kept: BareRow[] = [];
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

const notificationsAtSql = (groupThreads: boolean) => `select ${checkpointSql}, rows.*
  from unnest($1::uuid[], $2::bigint[]) with ordinality as wanted (recipient, place, number)
  left join lateral (select found.*, actor.* from (${withColumns(selectOne(groupThreads))}) found,
    lateral (select ${userColumns} from ${live}.users where id = found.actor offset 0) actor offset 0) rows on true order by wanted.number`;

const statementsAt = {
  plain: { name: 'notifications-at', text: notificationsAtSql(false) },
  grouped: { name: 'notifications-at with threads', text: notificationsAtSql(true) },
};

/** Returns one result per key, with null if the notification does not exist or is hidden from its recipient. */
export async function findNotifications(db: Queryable, logId: LogId, keys: readonly NotificationKey[]): Promise<NotificationsAsOf> {
  const [plain, grouped] = [keys.filter((key) => !key.groupThreads), keys.filter((key) => key.groupThreads)];
  if (plain.length > 0 && grouped.length > 0) {
    const [first, second] = [await findNotifications(db, logId, plain), await findNotifications(db, logId, grouped)];
    const [ofPlain, ofGrouped] = [first.notifications.values(), second.notifications.values()];
    return { position: first.position, notifications: keys.map((key) => (key.groupThreads ? ofGrouped : ofPlain).next().value ?? null) };
  }
  const found = await db.query<Found & UserColumns>({
    ...statementsAt[grouped.length > 0 ? 'grouped' : 'plain'],
    values: [plainArray(keys.map(({ recipient }) => recipient)), plainArray(keys.map(({ position }) => positionParameter(position)))],
  });
  const notifications = found.map((columns, index) => {
    const checked = columns.place === null ? undefined : toCheckedRow(logId, keys[index]!.recipient, columns);
    return checked?.passes ? { ...checked.row, actor: userRow(columns) } : null;
  });
  return { position: positionOrNull(logId, found[0]?.read_at ?? null), notifications };
}

/** Counts the unread notifications, up to `max`. */
export async function countNotifications(...args: Parameters<typeof readNotificationCount>): Promise<number> {
  return (await readNotificationCount(...args)).count;
}

export async function readNotificationCount(
  db: Queryable,
  recipient: UserId,
  read: Pick<ReadState, 'upTo' | 'singles'>,
  max: number,
  selection: CountSelection = {},
): Promise<Validity & { readonly count: number }> {
  const range: PageRange = { take: 'first', count: max, before: read.upTo };
  const filter = { ...selection, except: read.singles.map((position) => ({ position })) };
  const [found] = await selectCounts(db, pageValues(recipient, range, max, filter));
  const validity = toValidity(read.upTo.logId, found!);
  if (found!.checks === 0) return { ...validity, count: found!.count };
  const { rows } = await readBarePage(db, read.upTo.logId, recipient, range, filter);
  return { ...validity, count: rows.filter((row) => isUnread(row, read.upTo)).length };
}
