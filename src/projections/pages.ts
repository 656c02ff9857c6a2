import type { LogId } from '../events/ids.ts';
import { limits } from '../config/limits.ts';
import { placeText, positionOrNull } from '../events/position.ts';
import { plainArray } from './postgres/database.ts';
import type { Session } from './postgres/database.ts';
import type { Position } from '../events/position.ts';
import type { SchemaName } from './projection.ts';

// Lists stand newest first, by place. A page is read in one statement, and so in one snapshot, in three steps: which entries, their rows, their shape.

/** Which entries a list has. */
export interface List {
  /** Names its prepared statements. */
  readonly name: string;
  /** The live schema of its projection. */
  readonly schema: SchemaName;
  /** SQL of the entries that fulfil a condition on `place`. The condition may end with an order and a limit. */
  readonly entries: (condition: string) => string;
  /** SQL of the entries of a page, where one condition does not do. */
  readonly page?: (range: RangeSql) => string;
  /** SQL of common table expressions that the others use, each closed by a comma. */
  readonly with?: string;
}

/** What is read of each entry, and its shape. */
export interface Rows<Found, Row> {
  readonly columns: string;
  /** An alias for the entries, and what is joined to them. */
  readonly from: string;
  readonly toRow: (logId: LogId, found: Found & { readonly place: string }) => Row;
}

/** A range in SQL, where `$1` and `$2` are its exclusive bounds. Each variant has a text of its own, so that it is planned for itself. */
export interface RangeSql {
  readonly variant: string;
  readonly bounds: readonly [string, string];
  readonly order: 'desc' | 'asc';
  /** At least one more than the page holds, to see whether there are more. */
  readonly limit: number;
  /** The condition of `List.entries` for the entries of the page. */
  readonly condition: string;
}

const beyondAll = '9223372036854775807';
const beforeAll = '-1';
// Few variants: each one is prepared on each connection.
const limitsOfRows = [6, 21, limits.pageSizeMax + 1] as const;

function rangeSql(range: PageRange): RangeSql {
  const order = range.take === 'first' ? 'desc' : 'asc';
  const limit = limitsOfRows.find((rows) => rows > range.count) ?? range.count + 1;
  return {
    variant: `${range.take} ${limit}${range.after ? ' after' : ''}${range.before ? ' before' : ''}`,
    bounds: [range.after ? placeText(range.after) : beyondAll, range.before ? placeText(range.before) : beforeAll],
    order,
    limit,
    condition: `place < $1 and place > $2 order by place ${order} limit ${limit}`,
  };
}

/** `values`: from `$3` on. */
export async function readPage<Found extends object, Row>(
  session: Session,
  logId: LogId,
  list: List,
  rows: Rows<Found, Row>,
  range: PageRange,
  values: readonly unknown[] = [],
): Promise<Page<Row>> {
  const sql = rangeSql(range);
  const found = await session.query<Found & PageColumns>({
    name: `${list.name} ${sql.variant}`,
    text: `
      with ${list.with ?? ''} page as materialized (${entriesOfPage(list, sql)})
      select ${pageColumns(list, range)}, rows.*
      from (values (1)) as always left join (select ${rows.columns} from page ${rows.from}) rows on true
      order by rows.place ${sql.order}`,
    values: [...sql.bounds, ...values],
  });
  return pageOf(logId, rows, range, found);
}

/** The same range of the lists of many owners, in their order. In the SQL of the list, `owner.id` is whose it is. `values`: from `$4` on. */
export async function readPages<Found extends object, Row>(
  session: Session,
  logId: LogId,
  list: List,
  rows: Rows<Found, Row>,
  range: PageRange,
  owners: readonly string[],
  values: readonly unknown[] = [],
): Promise<Page<Row>[]> {
  if (owners.length === 0) return [];
  const sql = rangeSql(range);
  const found = await session.query<Found & PageColumns & { number: string }>({
    name: `${list.name} ${sql.variant}`,
    text: `
      select owner.number, ${pageColumns(list, range)}, rows.*
      from unnest($3::uuid[]) with ordinality as owner (id, number)
      left join lateral (select ${rows.columns} from (${entriesOfPage(list, sql)}) ${rows.from}) rows on true
      order by owner.number, rows.place ${sql.order}`,
    values: [...sql.bounds, plainArray(owners), ...values],
  });
  const byOwner = owners.map((): (Found & PageColumns)[] => []);
  for (const columns of found) byOwner[Number(columns.number) - 1]!.push(columns);
  return byOwner.map((columns) => pageOf(logId, rows, range, columns));
}

function entriesOfPage(list: List, sql: RangeSql): string {
  return list.page?.(sql) ?? list.entries(sql.condition);
}

/** In every row that a statement returns. For an empty page there is one row, whose other columns are null. */
interface PageColumns {
  readonly read_at: string | null;
  /** Does the list go on before the cursor that the page begins at? */
  readonly outside: boolean;
  readonly place: string | null;
}

function pageColumns({ schema, entries }: List, { take, after, before }: PageRange): string {
  const beyond = take === 'first' ? after && 'place >= $1' : before && 'place <= $2';
  return `
    (select place from starling.checkpoints where projection = '${schema}') as read_at,
    ${beyond ? `exists (${entries(beyond)})` : 'false'} as outside`;
}

function pageOf<Found extends object, Row>(
  logId: LogId,
  { toRow }: Rows<Found, Row>,
  { take, count }: PageRange,
  found: readonly (Found & PageColumns)[],
): Page<Row> {
  const outside = found[0]?.outside ?? false;
  const present = found.filter((columns): columns is Found & PageColumns & { place: string } => columns.place !== null);
  const more = present.length > count;
  const kept = present.slice(0, count);
  if (take === 'last') kept.reverse();
  return {
    rows: kept.map((columns) => toRow(logId, columns)),
    // Where the page was cut, more means more inside the range. A client that fills a gap between two cursors ends there.
    hasNextPage: take === 'first' ? more : outside,
    hasPreviousPage: take === 'first' ? outside : more,
    position: positionOrNull(logId, found[0]?.read_at ?? null),
  };
}

/** Part of a list that stands newest first. `after` and `before` are exclusive, in the sense of Relay: after = older. */
export interface PageRange {
  readonly after?: Position;
  readonly before?: Position;
  /** `first`: from the newest on; `last`: from the oldest on. Rows come newest first in both cases. */
  readonly take: 'first' | 'last';
  readonly count: number;
}

export interface Page<Row> {
  readonly rows: readonly Row[];
  readonly hasNextPage: boolean;
  readonly hasPreviousPage: boolean;
  /** The state that the page was read at, from the same snapshot; null before the first event. */
  readonly position: Position | null;
}
