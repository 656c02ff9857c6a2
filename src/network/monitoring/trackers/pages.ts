import { hash } from 'node:crypto';
import type { LogId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { PageRange } from '../../../projections/pages.ts';
import type { TrackedMessage, NumberRange, TrackerRow } from './store.ts';
import type { CursorKind } from '../../../gateway/cursors.ts';
import { Edge, type Connection } from '../../../gateway/connections.ts';

// Trackers and their messages have database sequence numbers. Their cursors store that number in place of a commit number.

export function rowPosition(number: string, logId: LogId): Position {
  return { logId, commit: Number(number), index: 0 };
}

/**
 * A log position cannot say which messages a tracker had stored, because the tracker lags behind the log or reads another source. A page of
 * messages therefore reports a position in the tracker's own sequence, which has this id in place of the log's. A restore changes both.
 */
export function sequenceIdOf(tracker: string, logId: LogId): LogId {
  return hash('sha256', `${logId} ${tracker}`).replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5') as LogId;
}

export function numberRange({ take, count, after, before }: PageRange, more = 1): NumberRange {
  return {
    take,
    count: count + more,
    ...(after && { after: String(after.commit) }),
    ...(before && { before: String(before.commit) }),
  };
}

export function rowEdge<Row extends TrackerRow | TrackedMessage>(kind: CursorKind, row: Row, logId: LogId): Edge<Row> {
  return new Edge(kind, rowPosition(row.number, logId), idOf(row), row);
}

/** `rows` contains one extra row if there is another page. */
export function toRowConnection<Row extends TrackerRow | TrackedMessage>(
  rows: readonly Row[],
  range: PageRange,
  kind: CursorKind,
  logId: LogId,
  position: Position,
): Connection<Row> {
  const { take, count, after, before } = range;
  const hasMore = rows.length > count;
  const page = take === 'first' ? rows.slice(0, count) : rows.slice(-count || rows.length);
  const edges = page.map((row) => rowEdge(kind, row, logId));
  const pageInfo = {
    hasNextPage: take === 'first' ? hasMore : before !== undefined,
    hasPreviousPage: take === 'last' ? hasMore : after !== undefined,
    startCursor: edges[0]?.cursor ?? null,
    endCursor: edges.at(-1)?.cursor ?? null,
    position,
  };
  return { edges, pageInfo };
}

/** The cursor format requires a UUID. */
function idOf(row: TrackerRow | TrackedMessage): string {
  return 'track' in row ? row.id : (row.postId ?? '00000000-0000-0000-0000-000000000000');
}
