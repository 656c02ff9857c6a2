import type { LogId } from '../events/ids.ts';
import { limits } from '../config/limits.ts';
import { positionParameter, positionOrNull, type Position } from '../events/position.ts';
import { plainArray, type Queryable } from './postgres/database.ts';
import type { SchemaName } from './projection.ts';

// Keyset pagination over lists that are ordered by `place` (the log position), newest first. A page is read with one statement, so it comes
// from one snapshot. `List` selects the entries, and `Rows` joins their data and maps it to objects.

/** Defines which entries belong to a list. */
export interface List {
  /** The name prefix of the list's prepared statements. */
  readonly name: string;
  /** The live schema of the projection that the list reads from. */
  readonly schema: SchemaName;
  /**
   * Returns the SQL for the entries that match a condition on `place`. The condition may end with ORDER BY and LIMIT. A list without it needs
   * one of the next two functions, and is always read as if `isOneWay` were set.
   */
  readonly entries?: (condition: string) => string;
  /** Overrides the SQL for the entries of a page, if a single condition is not enough. It is prepared for each of a few page sizes. */
  readonly page?: (range: RangeSql) => string;
  /** Like `page`, but one statement serves all sizes. `limit` is a parameter. */
  readonly pageOfAnySize?: (order: Order, limit: string) => string;
  /** Common table expressions for the other fragments to use, each followed by a comma. */
  readonly with?: string;
}

/** Defines the columns to read for each entry, and how to map them to an object. */
export interface Rows<Found, Row> {
  readonly columns: string;
  /** An alias for the entries, followed by any joins. */
  readonly from: string;
  readonly toRow: (logId: LogId, found: Found & { readonly place: string }) => Row;
}

export type Order = 'desc' | 'asc';

/** A page range in SQL, with `$1` and `$2` as its exclusive bounds. */
export interface RangeSql {
  readonly order: Order;
  /** At least one more than the page size, to detect whether there is another page. */
  readonly limit: number;
  /** The condition of `List.entries` for the entries of the page. */
  readonly condition: string;
}

const beyondAll = '9223372036854775807';
const beforeAll = '-1';
const rowsMax = limits.pageSizeMax + 1;
const roundedLimits = [6, 21, rowsMax];

/** The values of `$1` and `$2`. */
export const boundsOf = ({ after, before }: Pick<PageRange, 'after' | 'before'>): [string, string] => [
  after ? positionParameter(after) : beyondAll,
  before ? positionParameter(before) : beforeAll,
];

/**
 * A connection keeps the plan of each statement, so a list has as few as possible. The planner sees a constant limit, because it would take
 * a parameter for a tenth of all rows. The parameter with the number `limitAt` then stops the execution when the page is full.
 */
function pageSql(list: List, range: PageRange, limitAt: number) {
  const order = range.take === 'first' ? 'desc' : 'asc';
  const limit = (list.page ? roundedLimits : [rowsMax]).find((rows) => rows > range.count) ?? range.count + 1;
  const condition = `place < $1 and place > $2 order by place ${order} limit ${limit}`;
  const exactLimit = `$${limitAt}::int`;
  const entries = list.page?.({ order, limit, condition }) ?? list.pageOfAnySize?.(order, exactLimit) ?? list.entries!(condition);
  const outside = outsideSql(list, range);
  return {
    name: `${list.name} ${range.take} ${limit}${outside ? ' outside' : ''}`,
    order,
    entries: `select * from (select * from (${entries}) entries limit ${limit}) entries limit ${exactLimit}`,
    columns: `(select place from starling.checkpoints where projection = '${list.schema}') as read_at, ${outside ?? 'false'} as outside`,
  };
}

/** The parts of a condition for `List.entries`, for a query that has to step through an index itself. The last two may be absent from it. */
export function splitCondition(condition: string): { readonly bounds: string; readonly order: Order; readonly limit: string } {
  const [bounds, rest = ''] = condition.split(' order by place');
  return { bounds: bounds!, order: rest.startsWith(' desc') ? 'desc' : 'asc', limit: rest.split(' limit ')[1] ?? 'all' };
}

/** Reads one page. `values` are bound to the parameters from `$3` onward. */
export async function readPage<Found extends object, Row>(
  db: Queryable,
  logId: LogId,
  list: List,
  rows: Rows<Found, Row>,
  range: PageRange,
  values: readonly unknown[] = [],
): Promise<Page<Row>> {
  const sql = pageSql(list, range, values.length + 3);
  const found = await db.query<Found & PageColumns>({
    name: sql.name,
    text: `
      with ${list.with ?? ''} page as materialized (${sql.entries})
      select ${sql.columns}, rows.*
      from (values (1)) as always left join (select ${rows.columns} from page ${rows.from}) rows on true
      order by rows.place ${sql.order}`,
    values: [...boundsOf(range), ...values, range.count + 1],
  });
  return toPage(logId, rows, range, found);
}

/**
 * Reads the same range of several owners' lists, and returns the pages in the order of `owners`. The list's SQL refers to the owner as
 * `owner.id`.
 * `values` are bound to the parameters from `$4` onward.
 */
export async function readPages<Found extends object, Row>(
  db: Queryable,
  logId: LogId,
  list: List,
  rows: Rows<Found, Row>,
  range: PageRange,
  owners: readonly string[],
  values: readonly unknown[] = [],
): Promise<Page<Row>[]> {
  if (owners.length === 0) return [];
  const sql = pageSql(list, range, values.length + 4);
  const found = await db.query<Found & PageColumns & { number: string }>({
    name: sql.name,
    text: `
      select owner.number, always.*, rows.*
      from unnest($3::uuid[]) with ordinality as owner (id, number)
      cross join lateral (select ${sql.columns} offset 0) always
      left join lateral (select ${rows.columns} from (${sql.entries}) ${rows.from}) rows on true
      order by owner.number, rows.place ${sql.order}`,
    values: [...boundsOf(range), plainArray(owners), ...values, range.count + 1],
  });
  const byOwner = owners.map((): (Found & PageColumns)[] => []);
  for (const columns of found) byOwner[Number(columns.number) - 1]!.push(columns);
  return byOwner.map((columns) => toPage(logId, rows, range, columns));
}

/** Columns that every result row has. An empty page returns one row in which the entry's columns are null. */
interface PageColumns {
  readonly read_at: string | null;
  /** True if the list has entries at or before the page's starting cursor. */
  readonly outside: boolean;
  readonly place: string | null;
}

function outsideSql({ entries, page }: List, { take, after, before, isOneWay }: PageRange): string | undefined {
  const beyond = take === 'first' ? after && 'place >= $1' : before && 'place <= $2';
  if (!beyond || !entries || isOneWay) return undefined;
  // Asking for the entry nearest to the cursor keeps PostgreSQL from collecting all entries beyond it. Lists with their own `page` do not
  // have to support that.
  const nearest = page ? '' : `order by place ${take === 'first' ? 'asc' : 'desc'} limit 1`;
  return `exists (select from (${entries(`${beyond} ${nearest}`)}) beyond)`;
}

function toPage<Found extends object, Row>(
  logId: LogId,
  { toRow }: Rows<Found, Row>,
  { take, count }: PageRange,
  found: readonly (Found & PageColumns)[],
): Page<Row> {
  const outside = found[0]?.outside ?? false;
  const present = found.filter((columns): columns is Found & PageColumns & { place: string } => columns.place !== null);
  const more = present.length > count;
  const pageRows = present.slice(0, count);
  if (take === 'last') pageRows.reverse();
  return {
    rows: pageRows.map((columns) => toRow(logId, columns)),
    // In the direction of reading, only entries inside the range count, so a client that is filling a gap between two cursors stops at its
    // end.
    hasNextPage: take === 'first' ? more : outside,
    hasPreviousPage: take === 'first' ? outside : more,
    position: positionOrNull(logId, found[0]?.read_at ?? null),
  };
}

/** A range of a newest-first list. As in Relay, `after` and `before` are exclusive, so `after` selects older entries. */
export interface PageRange {
  readonly after?: Position;
  readonly before?: Position;
  /** `first` takes the newest entries in the range, and `last` the oldest. Rows are returned newest first in both cases. */
  readonly take: 'first' | 'last';
  readonly count: number;
  /** Set this if you only continue in the direction of reading. The page then need not say whether there are entries behind its cursor. */
  readonly isOneWay?: boolean;
}

export interface Page<Row> {
  readonly rows: readonly Row[];
  readonly hasNextPage: boolean;
  readonly hasPreviousPage: boolean;
  /** The projection's checkpoint in the snapshot that the page was read from, or null before the first event. */
  readonly position: Position | null;
}
