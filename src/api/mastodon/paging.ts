import { numberOf, positionOfNumber } from '../../events/position.ts';
import type { Position } from '../../events/position.ts';
import { startOfLog } from '../../gateway/connections.ts';
import type { Call } from './route.ts';
import { lastPositionBefore } from '../../network/content/posts/service/positions.ts';
import { timeOfId } from './time-ids.ts';
import { Refusal } from './transport/refusal.ts';
import { positionIn, filterReader } from './readers.ts';
import type { Reader, Placed } from './readers.ts';

interface Listing<Row> {
  readonly read: Reader<Row>;
  /** Null if the row has been deleted since it was read. */
  readonly show: (row: Row) => Promise<object | null>;
  /** The default page size. The maximum is twice this. */
  readonly size: number;
  /** Apps expect a link to the next page also at its end. */
  readonly isTimeline?: boolean;
}

/** The page that `max_id`, `since_id`, `min_id` and `limit` ask for, with its header `Link`. */
export async function respondWithPage<Row extends Placed>(call: Call, { read, show, size, isTimeline }: Listing<Row>): Promise<object[]> {
  const above = call.params.has('min_id');
  const { rows, continuesAt } = await (await boundedByIds(read, call))({ take: above ? 'last' : 'first', count: limitOf(call, size) });
  const [newest, oldest] = [rows[0], rows.at(-1)].map((row) => row && positionIn(row));
  const next = above ? oldest : (continuesAt ?? (isTimeline ? oldest : undefined));
  const previous = (above ? continuesAt : undefined) ?? newest;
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
  const inPeriod = (since ?? until) === undefined ? read : filterReader(read, isInPeriod);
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
