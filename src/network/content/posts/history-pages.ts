import type { LogId } from '../../../events/ids.ts';
import { positionParameter, positionOrNull, type Position } from '../../../events/position.ts';
import { readPage, type List, type Page, type PageRange } from '../../../projections/pages.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { entryRows } from '../../model/rows/entry-row.ts';
import { postColumns, postRow, type PostColumns, type PostRow } from '../../model/rows/post-row.ts';

// Profiles, channels, tags and searches have two sections: regular entries in log order, then imported history by the time it was written.
// A cursor is a log position in both, because Mastodon clients paginate by the id of a post. `history_dates` tells which section it is in.

export interface Sections {
  /** How many lists are read at once. Both functions return one result for each. */
  readonly listCount: number;
  regular(range: PageRange): Promise<readonly Page<PostRow>[]>;
  /** The posts in the order of `range.orderBy`. */
  history(range: HistoryRange): Promise<readonly (readonly PostRow[])[]>;
}

/** SQL over the columns `created_at` and `place`. */
export interface HistoryRange {
  /** Distinguishes the prepared statements. */
  readonly variant: string;
  readonly within: string;
  readonly orderBy: string;
  readonly limit: string;
  /** `$1` and `$2`, so that a list's own parameters have the same numbers in both sections. */
  readonly values: readonly [string, number];
}

export interface ListWithHistory extends List {
  /** Selects the `post_id` of a page of history, in any order. It must use all of the list's parameters, and can use its `with`. */
  history(range: HistoryRange): string;
}

type SortKey = readonly [writtenAt: string, place: string];

interface HistoryCursors {
  readonly after?: SortKey;
  readonly before?: SortKey;
  readonly readAt: Position | null;
}

export async function readPagesWithHistory(db: Queryable, logId: LogId, range: PageRange, sections: Sections): Promise<Page<PostRow>[]> {
  const cursors = await findHistoryCursors(db, logId, range);
  const pages = await readRegular(sections, range, cursors);
  // The start of the log is older than everything, including history.
  const endsAboveHistory = range.before !== undefined && range.before.commit > 0 && !cursors.before;
  if (endsAboveHistory || (range.take === 'first' && pages.every(({ hasNextPage }) => hasNextPage))) return [...pages];
  const history = await sections.history(historyRange(range, cursors));
  return pages.map((page, index) => {
    const rows = [...page.rows, ...(range.take === 'first' ? history[index]! : history[index]!.toReversed())];
    const excess = Math.max(0, rows.length - range.count);
    return range.take === 'first'
      ? { ...page, rows: rows.slice(0, range.count), hasNextPage: page.hasNextPage || excess > 0 }
      : { ...page, rows: rows.slice(excess), hasPreviousPage: page.hasPreviousPage || excess > 0, hasNextPage: Boolean(cursors.before) };
  });
}

/** Like `readPage`, for a single list of posts that continues with history. */
export async function readPageWithHistory(
  db: Queryable,
  logId: LogId,
  list: ListWithHistory,
  range: PageRange,
  values: readonly unknown[],
): Promise<Page<PostRow>> {
  const [page] = await readPagesWithHistory(db, logId, range, {
    listCount: 1,
    regular: async (part) => [await readPage(db, logId, list, entryRows, part, values)],
    history: async (part) => [await readHistory(db, logId, list, part, values)],
  });
  return page!;
}

export async function readHistory(
  db: Queryable,
  logId: LogId,
  list: Pick<ListWithHistory, 'name' | 'with' | 'history'>,
  range: HistoryRange,
  values: readonly unknown[],
): Promise<PostRow[]> {
  const found = await db.query<PostColumns>({
    name: `${list.name} history ${range.variant}`,
    text: `with ${list.with ?? ''} page as materialized (${list.history(range)})
      select found.* from page, lateral (
        select ${postColumns}, post.created_at, post.place from ${live}.posts post join ${live}.users on users.id = post.author_id
        where post.id = page.post_id offset 0) found
      order by ${range.orderBy}`,
    values: [...range.values, ...values],
  });
  return found.map((columns) => postRow(logId, columns));
}

async function readRegular(sections: Sections, range: PageRange, cursors: HistoryCursors): Promise<readonly Page<PostRow>[]> {
  if (cursors.after) {
    const empty = { rows: [], hasNextPage: false, hasPreviousPage: range.take === 'first', position: cursors.readAt };
    return Array.from({ length: sections.listCount }, () => empty);
  }
  const { before: _, ...unboundedRange } = range;
  return sections.regular(cursors.before ? unboundedRange : range);
}

/** Clients add or subtract 1 from an id to include or exclude that post, so the adjacent positions count too. */
const writtenAt = (place: string): string =>
  `(select created_at from ${live}.history_dates where place between ${place}::bigint - 1 and ${place}::bigint + 1 limit 1)`;

/** The sort keys of those cursors that point into history. */
async function findHistoryCursors(db: Queryable, logId: LogId, range: PageRange): Promise<HistoryCursors> {
  if (!range.after && !range.before) return { readAt: null };
  const [after, before] = [range.after, range.before].map((position) => (position ? positionParameter(position) : null));
  const [found] = await db.query<Record<'after_at' | 'before_at' | 'read_at', string | null>>({
    name: 'history-cursors',
    text: `select ${writtenAt('$1')} as after_at, ${writtenAt('$2')} as before_at,
      (select place from starling.checkpoints where projection = '${live}') as read_at`,
    values: [after, before],
  });
  const { after_at, before_at, read_at } = found!;
  return {
    ...(after_at !== null && { after: [after_at, after!] }),
    ...(before_at !== null && { before: [before_at, before!] }),
    readAt: positionOrNull(logId, read_at),
  };
}

const newerThanAll: SortKey = [String(Number.MAX_SAFE_INTEGER), '0'];
const olderThanAll: SortKey = ['-1', '0'];
const bound = (index: number): string => `($1::bigint[])[${index}]`;

function historyRange({ take, count }: PageRange, { after = newerThanAll, before = olderThanAll }: HistoryCursors): HistoryRange {
  const order = take === 'first' ? 'desc' : 'asc';
  return {
    variant: take,
    within: `(created_at, place) < (${bound(1)}, ${bound(2)}) and (created_at, place) > (${bound(3)}, ${bound(4)})`,
    orderBy: `created_at ${order}, place ${order}`,
    limit: '$2::int',
    // One extra row shows whether there is another page.
    values: [plainArray([...after, ...before]), count + 1],
  };
}
