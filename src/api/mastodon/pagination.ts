import type { Position } from '../../events/position.ts';
import { startOfLog } from '../../gateway/connections.ts';
import type { Call } from './route.ts';
import { lastPositionBefore } from '../../network/content/posts/service/positions.ts';
import { parseTimeId } from './time-ids.ts';
import { MastodonError } from './transport/errors.ts';
import { rowPosition, filterReader, type Reader, type Positioned } from './readers.ts';
import { limits } from '../../config/limits.ts';

interface Listing<Row> {
  readonly read: Reader<Row>;
  /** Null if the row has been deleted since it was read. */
  readonly serialize: (row: Row) => Promise<object | null>;
  /** The default page size. The maximum is twice this. */
  readonly size: number;
  /** For timelines, apps expect a `next` link even on the last page. */
  readonly isTimeline?: boolean;
}

export async function respondWithPage<Row extends Positioned>(call: Call, listing: Listing<Row>): Promise<object[]> {
  return awaitNonNull((await readPage(call, listing)).map((row) => listing.serialize(row)));
}

/** Returns the page selected by `max_id`, `since_id`, `min_id` and `limit`, and sets the `Link` header. */
export async function readPage<Row extends Positioned>(
  call: Call,
  { read, size, isTimeline }: Omit<Listing<Row>, 'serialize'>,
): Promise<readonly Row[]> {
  const hasMinId = call.params.has('min_id');
  const { rows, continuesAt } = await (
    await boundedByIds(read, call)
  )({ take: hasMinId ? 'last' : 'first', count: parseLimit(call, size) });
  const [newest, oldest] = [rows[0], rows.at(-1)].map((row) => row && rowPosition(row));
  setLinks(call, { newest, oldest, continuesAt }, isTimeline);
  return rows;
}

type PageEnds = Record<'newest' | 'oldest' | 'continuesAt', Position | undefined>;

function setLinks(call: Call, { newest, oldest, continuesAt }: PageEnds, isTimeline = false): void {
  const hasMinId = call.params.has('min_id');
  const next = hasMinId ? oldest : (continuesAt ?? (isTimeline ? oldest : undefined));
  const previous = (hasMinId ? continuesAt : undefined) ?? newest;
  // The toot client finds `next` only if it comes first.
  const links = [next && linkTo(call, 'next', 'max_id', next), previous && linkTo(call, 'prev', 'min_id', previous)].filter(Boolean);
  if (links.length > 0) call.reply.header('link', links.join(', '));
}

/**
 * Applies the request's `max_id`, and its `min_id` or `since_id`. Each may be an id or a time.
 * @throws {MastodonError}
 */
export async function boundedByIds<Row extends Positioned>(read: Reader<Row>, call: Call): Promise<Reader<Row>> {
  const {
    params,
    context: { services },
  } = call;
  const lower = params.has('min_id') ? 'min_id' : 'since_id';
  const [until, since] = await Promise.all([parseTimeId(params.text('max_id'), services), parseTimeId(params.text(lower), services)]);
  const newest = until === undefined ? undefined : await lastPositionBefore(until, services);
  const after = newest ? { ...newest, index: newest.index + 1 } : parseBound('max_id', call);
  const before = since === undefined ? parseBound(lower, call) : await lastPositionBefore(since, services);
  // Imported history is not ordered by position, so its dates are compared one by one.
  const isInPeriod = ({ entry, createdAt }: Positioned) =>
    entry !== undefined || createdAt === undefined || (createdAt >= (since ?? 0) && createdAt < (until ?? Infinity));
  const inPeriod = (since ?? until) === undefined ? read : filterReader(read, isInPeriod);
  return (range) => inPeriod({ ...(after && { after }), ...(before && { before }), ...range });
}

export async function awaitNonNull<Row>(rows: readonly Promise<Row | null | undefined>[]): Promise<Row[]> {
  return (await Promise.all(rows)).filter((row) => row !== null && row !== undefined);
}

/** A limit above the maximum is clamped. */
export const parseLimit = ({ params }: Call, size: number, max = 2 * size): number => Math.min(params.count('limit') || size, max);

/**
 * Parses a pagination bound. It need not be the id of anything, or even look like our ids.
 * @throws {MastodonError}
 */
export function parseBound(name: string, { params, context: { services } }: Call): Position | undefined {
  const bound = params.text(name);
  if (bound === undefined) return undefined;
  if (!/^-?\d+$/.test(bound)) throw new MastodonError(400, `"${name}" must be a numeric id.`);
  return services.numericIds.parseBound(/^[1-9]\d{18}/.test(bound) ? '9'.repeat(18) : undoRounding(bound)) ?? startOfLog(services.logId);
}

/**
 * Web apps parse `most_recent_notification_id` as a floating-point number, and send it back with a different last digit. If it was rounded
 * down, their newest notification would stay unread. Such a number lies just before the start of a commit, where no real id is.
 */
function undoRounding(id: string): string {
  if (String(Number(id)) !== id) return id;
  const exact = BigInt(Number(id));
  return exact > BigInt(id) && exact % BigInt(limits.eventsPerCommitMax) === 0n ? String(exact) : id;
}

const linkTo = (call: Call, relation: string, name: string, position: Position) =>
  linkToId(call, relation, name, call.context.services.numericIds.format(position));

/** Returns one entry of a `Link` header. */
export function linkToId({ request, context }: Call, relation: string, name: string, id: string): string {
  const { pathname, searchParams } = new URL(request.url, 'http://localhost');
  for (const other of ['max_id', 'min_id', 'since_id', 'access_token']) searchParams.delete(other);
  searchParams.set(name, id);
  return `<${context.clientInfo.publicUrl}${pathname}?${searchParams.toString()}>; rel="${relation}"`;
}
