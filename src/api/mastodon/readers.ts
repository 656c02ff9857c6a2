import { comparePositions, type Position } from '../../events/position.ts';
import { formatCursor, parseCursor, type CursorKind } from '../../gateway/cursors.ts';
import type { Connection, PageArguments } from '../../gateway/connections.ts';
import { limits } from '../../config/limits.ts';
import type { Page, PageRange } from '../../projections/pages.ts';

/** A slice of a list, newest first. */
export interface Slice<Row> {
  readonly rows: readonly Row[];
  /** Where to continue reading. Undefined at the end of the list. */
  readonly continuesAt: Position | undefined;
}

export type Reader<Row> = (range: PageRange) => Promise<Slice<Row>>;

export interface Positioned {
  readonly position: Position;
  readonly createdAt?: number;
  readonly entry?: { readonly position: Position };
}

/**
 * The maximum number of reads for one filtered page. After that, a short page is returned, whose `next` link continues after the last row
 * examined.
 */
const readsMax = 20;

export const rowPosition = ({ entry, position }: Positioned) => entry?.position ?? position;

export function fromPages<Row extends Positioned>(read: (range: PageRange) => Promise<Page<Row>>): Reader<Row> {
  return async (range) => {
    const { rows, hasNextPage, hasPreviousPage } = await read({ ...range, isOneWay: true });
    const last = range.take === 'first' ? hasNextPage && rows.at(-1) : hasPreviousPage && rows[0];
    return { rows, continuesAt: last ? rowPosition(last) : undefined };
  };
}

/** Paginates a list in memory, which is ordered newest first. */
export function fromRows<Row extends Positioned>(all: readonly Row[]): Reader<Row> {
  return async (range) => {
    const { after, before } = range;
    const isInRange = (at: Position) => (!after || comparePositions(at, after) < 0) && (!before || comparePositions(at, before) > 0);
    return mergeSlices([{ rows: all.filter((row) => isInRange(rowPosition(row))), continuesAt: undefined }], range);
  };
}

/** Adapts a use case that takes cursors. */
export function fromConnection<Row>(kind: CursorKind, read: (args: PageArguments) => Promise<Connection<Row>>): Reader<Row> {
  const cursorAt = (position?: Position) => (position ? formatCursor(kind, position, '0'.repeat(32)) : null);
  return async (range) => {
    const { take, count, after, before } = range;
    const { edges, pageInfo } = await read({ [take]: count, after: cursorAt(after), before: cursorAt(before), isOneWay: true });
    const cursor = take === 'first' ? pageInfo.hasNextPage && pageInfo.endCursor : pageInfo.hasPreviousPage && pageInfo.startCursor;
    return { rows: edges.map(({ node }) => node), continuesAt: cursor ? parseCursor(kind, cursor, pageInfo.position.logId) : undefined };
  };
}

/** Reads on until the page is full, for a list that returns short slices, or for a filter that the list's query does not have. */
export function filterReader<Row extends Positioned>(read: Reader<Row>, isWanted: (row: Row) => boolean = () => true): Reader<Row> {
  return async (range) => {
    // The reader's order is kept, since imported history is not ordered by position.
    const inReadingOrder = (rows: Row[]) => (range.take === 'first' ? rows : rows.toReversed());
    let slice = await read(range);
    const rows = inReadingOrder(slice.rows.filter(isWanted));
    for (let reads = 1; rows.length < range.count && slice.continuesAt && reads < readsMax; reads += 1) {
      slice = await read({ ...range, count: limits.pageSizeMax, [range.take === 'first' ? 'after' : 'before']: slice.continuesAt });
      rows.push(...inReadingOrder(slice.rows.filter(isWanted)));
    }
    const page = rows.slice(0, range.count);
    return { rows: inReadingOrder(page), continuesAt: rows.length > page.length ? rowPosition(page.at(-1)!) : slice.continuesAt };
  };
}

/** Merges several lists and removes duplicates. */
export function mergeReaders<Row extends Positioned>(readers: readonly Reader<Row>[]): Reader<Row> {
  return async (range) => mergeSlices(await Promise.all(readers.map((read) => read(range))), range);
}

function mergeSlices<Row extends Positioned>(slices: readonly Slice<Row>[], { take, count }: PageRange): Slice<Row> {
  const order = (a: Position, b: Position) => (take === 'first' ? comparePositions(b, a) : comparePositions(a, b));
  const byPosition = (a: Row, b: Row) => order(rowPosition(a), rowPosition(b));
  // Beyond this position, one of the lists has unread entries.
  const [end] = slices.flatMap(({ continuesAt }) => continuesAt ?? []).toSorted(order);
  const all = slices
    .flatMap(({ rows }) => rows)
    .toSorted(byPosition)
    .filter(
      (row, index, sorted) => (index === 0 || byPosition(sorted[index - 1]!, row) !== 0) && (!end || order(rowPosition(row), end) <= 0),
    );
  const rows = all.slice(0, count);
  return { rows: take === 'first' ? rows : rows.toReversed(), continuesAt: all.length > count ? rowPosition(rows.at(-1)!) : end };
}
