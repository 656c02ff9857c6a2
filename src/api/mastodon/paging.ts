import { comparePositions, numberOf, positionOfNumber } from '../../events/position.ts';
import type { Position } from '../../events/position.ts';
import { formatCursor, parseCursor, startOfLog } from '../../gateway/connections.ts';
import type { Connection, CursorKind, PageArguments } from '../../gateway/connections.ts';
import { limits } from '../../config/limits.ts';
import type { Page, PageRange } from '../../projections/pages.ts';
import type { Call } from './route.ts';
import { lastPositionBefore } from '../../network/content/posts/service/positions.ts';
import { timeOfId } from './time-ids.ts';
import { Refusal } from './transport/refusal.ts';

/** What was read of a list, newest first. */
export interface Part<Row> {
  readonly rows: readonly Row[];
  /** Where to continue reading. Undefined at the end of the list. */
  readonly goesOnAt: Position | undefined;
}

export type Reader<Row> = (range: PageRange) => Promise<Part<Row>>;

export interface Placed {
  readonly position: Position;
  readonly createdAt?: number;
  readonly entry?: { readonly position: Position };
}

interface Listing<Row> {
  readonly read: Reader<Row>;
  /** Null if the row has been deleted since it was read. */
  readonly show: (row: Row) => Promise<object | null>;
  /** The default page size. The maximum is twice this. */
  readonly size: number;
  /** Apps expect a link to the next page also at its end. */
  readonly isTimeline?: boolean;
}

/** The most reads for one filtered page. After that the page stays short, and its link continues after the last row examined. */
const readsMax = 20;

const positionIn = ({ entry, position }: Placed) => entry?.position ?? position;

/** The page that `max_id`, `since_id`, `min_id` and `limit` ask for, with its header `Link`. */
export async function answerPage<Row extends Placed>(call: Call, { read, show, size, isTimeline }: Listing<Row>): Promise<object[]> {
  const above = call.params.has('min_id');
  const { rows, goesOnAt } = await (await boundedByIds(read, call))({ take: above ? 'last' : 'first', count: limitOf(call, size) });
  const [newest, oldest] = [rows[0], rows.at(-1)].map((row) => row && positionIn(row));
  const next = above ? oldest : (goesOnAt ?? (isTimeline ? oldest : undefined));
  const previous = (above ? goesOnAt : undefined) ?? newest;
  // In this order: toot finds `next` only at the beginning.
  const links = [next && linkTo(call, 'next', 'max_id', next), previous && linkTo(call, 'prev', 'min_id', previous)].filter(Boolean);
  if (links.length > 0) call.reply.header('link', links.join(', '));
  return present(rows.map((row) => show(row)));
}

/** Limits a list by the request's `max_id`, and its `min_id` or `since_id`. Each may be an id or a time. @throws {Refusal} */
export async function boundedByIds<Row extends Placed>(read: Reader<Row>, call: Call): Promise<Reader<Row>> {
  const {
    params,
    context: { services },
  } = call;
  const lower = params.has('min_id') ? 'min_id' : 'since_id';
  const [until, since] = await Promise.all([timeOfId(params.text('max_id'), services), timeOfId(params.text(lower), services)]);
  const newest = until === undefined ? undefined : await lastPositionBefore(until, services);
  const after = newest ? { ...newest, index: newest.index + 1 } : markOf('max_id', call);
  const before = since === undefined ? markOf(lower, call) : await lastPositionBefore(since, services);
  // Imported history is not ordered by position, so its dates are compared one by one.
  const isInPeriod = ({ entry, createdAt }: Row) =>
    entry !== undefined || createdAt === undefined || (createdAt >= (since ?? 0) && createdAt < (until ?? Infinity));
  const inPeriod = (since ?? until) === undefined ? read : sieved(read, isInPeriod);
  return (range) => inPeriod({ ...(after && { after }), ...(before && { before }), ...range });
}

export async function present<Row>(rows: readonly Promise<Row | null | undefined>[]): Promise<Row[]> {
  return (await Promise.all(rows)).filter((row) => row !== null && row !== undefined);
}

/** A limit above the maximum is clamped. */
export const limitOf = ({ params }: Call, size: number, max = 2 * size): number => Math.min(params.count('limit') || size, max);

/** Parses a pagination bound. It need not be the id of anything, or even look like our ids. @throws {Refusal} */
export function markOf(name: string, { params, context: { services } }: Call): Position | undefined {
  const mark = params.text(name);
  if (mark === undefined) return undefined;
  if (!/^-?\d+$/.test(mark)) throw new Refusal(400, `"${name}" is an id: digits alone.`);
  return positionOfNumber(services.logId, /^[1-9]\d{18}/.test(mark) ? '9'.repeat(18) : mark) ?? startOfLog(services.logId);
}

function linkTo({ request, context }: Call, relation: string, name: string, position: Position): string {
  const { pathname, searchParams } = new URL(request.url, 'http://localhost');
  for (const other of ['max_id', 'min_id', 'since_id', 'access_token']) searchParams.delete(other);
  searchParams.set(name, numberOf(position));
  return `<${context.clientInfo.publicUrl}${pathname}?${searchParams.toString()}>; rel="${relation}"`;
}

export function fromPages<Row extends Placed>(read: (range: PageRange) => Promise<Page<Row>>): Reader<Row> {
  return async (range) => {
    const { rows, hasNextPage, hasPreviousPage } = await read(range);
    const last = range.take === 'first' ? hasNextPage && rows.at(-1) : hasPreviousPage && rows[0];
    return { rows, goesOnAt: last ? positionIn(last) : undefined };
  };
}

/** Adapts a use case that takes cursors. */
export function fromConnection<Row>(kind: CursorKind, read: (args: PageArguments) => Promise<Connection<Row>>): Reader<Row> {
  const cursorAt = (position?: Position) => (position ? formatCursor(kind, position, '0'.repeat(32)) : null);
  return async (range) => {
    const { take, count, after, before } = range;
    const { edges, pageInfo } = await read({ [take]: count, after: cursorAt(after), before: cursorAt(before) });
    const cursor = take === 'first' ? pageInfo.hasNextPage && pageInfo.endCursor : pageInfo.hasPreviousPage && pageInfo.startCursor;
    return { rows: edges.map(({ node }) => node), goesOnAt: cursor ? parseCursor(kind, cursor, pageInfo.position.logId) : undefined };
  };
}

/** Applies a filter that no index supports, reading more rows until the page is full. */
export function sieved<Row extends Placed>(read: Reader<Row>, isWanted: (row: Row) => boolean): Reader<Row> {
  return async (range) => {
    // The reader's order is kept, since imported history is not ordered by position.
    const inReadingOrder = (rows: Row[]) => (range.take === 'first' ? rows : rows.toReversed());
    let part = await read(range);
    const rows = inReadingOrder(part.rows.filter(isWanted));
    for (let reads = 1; rows.length < range.count && part.goesOnAt && reads < readsMax; reads += 1) {
      part = await read({ ...range, count: limits.pageSizeMax, [range.take === 'first' ? 'after' : 'before']: part.goesOnAt });
      rows.push(...inReadingOrder(part.rows.filter(isWanted)));
    }
    const kept = rows.slice(0, range.count);
    return { rows: inReadingOrder(kept), goesOnAt: rows.length > kept.length ? positionIn(kept.at(-1)!) : part.goesOnAt };
  };
}

/** Several lists as one, each entry once. */
export function merged<Row extends Placed>(readers: readonly Reader<Row>[]): Reader<Row> {
  return async (range) => cut(await Promise.all(readers.map((read) => read(range))), range);
}

function cut<Row extends Placed>(parts: readonly Part<Row>[], { take, count }: PageRange): Part<Row> {
  const order = (a: Position, b: Position) => (take === 'first' ? comparePositions(b, a) : comparePositions(a, b));
  const byPlace = (a: Row, b: Row) => order(positionIn(a), positionIn(b));
  // Beyond this position, one of the lists has unread entries.
  const [end] = parts.flatMap(({ goesOnAt }) => goesOnAt ?? []).toSorted(order);
  const all = parts
    .flatMap(({ rows }) => rows)
    .toSorted(byPlace)
    .filter((row, at, sorted) => (at === 0 || byPlace(sorted[at - 1]!, row) !== 0) && (!end || order(positionIn(row), end) <= 0));
  const rows = all.slice(0, count);
  return { rows: take === 'first' ? rows : rows.toReversed(), goesOnAt: all.length > count ? positionIn(rows.at(-1)!) : end };
}
