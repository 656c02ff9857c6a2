import type { LogId } from '../events/ids.ts';
import type { Position } from '../events/position.ts';
import { limits } from '../config/limits.ts';
import type { Page, PageRange } from '../projections/pages.ts';
import { badUserInput } from './errors.ts';
import { formatCursor, parseCursor, type CursorKind } from './cursors.ts';

/** A Relay connection edge. The cursor is formatted lazily. */
export class Edge<Node> {
  readonly node: Node;
  readonly #kind: CursorKind;
  readonly #position: Position;
  readonly #id: string;

  constructor(kind: CursorKind, position: Position, id: string, node: Node) {
    this.#kind = kind;
    this.#position = position;
    this.#id = id;
    this.node = node;
  }

  get cursor(): string {
    return formatCursor(this.#kind, this.#position, this.#id);
  }
}

export interface Connection<Node> {
  readonly edges: readonly Pick<Edge<Node>, 'node' | 'cursor'>[];
  readonly pageInfo: {
    readonly hasNextPage: boolean;
    readonly hasPreviousPage: boolean;
    readonly startCursor: string | null;
    readonly endCursor: string | null;
    readonly position: Position;
  };
}

export function toConnection<Row, Node>(
  page: Page<Row>,
  logId: LogId,
  toEdge: (row: Row) => Connection<Node>['edges'][number],
): Connection<Node> {
  const edges = page.rows.map((row) => toEdge(row));
  return { edges, pageInfo: new PageInfo(page, logId, edges) };
}

/** This is a class because V8 allocates an object literal's getters in the old generation, which would keep the whole page alive. */
class PageInfo {
  readonly hasNextPage: boolean;
  readonly hasPreviousPage: boolean;
  readonly position: Position;
  readonly #edges: Connection<unknown>['edges'];

  constructor(page: Page<unknown>, logId: LogId, edges: Connection<unknown>['edges']) {
    this.hasNextPage = page.hasNextPage;
    this.hasPreviousPage = page.hasPreviousPage;
    this.position = page.position ?? startOfLog(logId);
    this.#edges = edges;
  }

  get startCursor(): string | null {
    return this.#edges[0]?.cursor ?? null;
  }

  get endCursor(): string | null {
    return this.#edges.at(-1)?.cursor ?? null;
  }
}

/** The position before the first event. */
export function startOfLog(logId: LogId): Position {
  return { logId, commit: 0, index: 0 };
}

export interface PageArguments {
  readonly first?: number | null;
  readonly after?: string | null;
  readonly last?: number | null;
  readonly before?: string | null;
  /** See `PageRange`. It is not an argument in GraphQL. */
  readonly isOneWay?: boolean;
}

/**
 * Converts pagination arguments to a range. Null means omitted. The default is the first 20 entries, and 0 returns an empty page.
 * @throws BAD_USER_INPUT if both `first` and `last` are set, or the size is outside 0 to 100.
 * @throws CURSOR_INVALID
 */
export function pageRange(args: PageArguments, kind: CursorKind, logId: LogId): PageRange {
  const { first, last } = args;
  if (isPresent(first) && isPresent(last)) throw badUserInput('Use either "first" or "last", not both.');
  const take = isPresent(last) ? 'last' : 'first';
  const count = first ?? last ?? limits.pageSizeDefault;
  if (count < 0 || count > limits.pageSizeMax) throw badUserInput(`"${take}" must be from 0 to ${limits.pageSizeMax}, not ${count}.`);
  return {
    take,
    count,
    ...(isPresent(args.after) ? { after: parseCursor(kind, args.after, logId) } : {}),
    ...(isPresent(args.before) ? { before: parseCursor(kind, args.before, logId) } : {}),
    ...(args.isOneWay && { isOneWay: true }),
  };
}

function isPresent<T>(value: T | null | undefined): value is T {
  return value !== null && value !== undefined;
}
