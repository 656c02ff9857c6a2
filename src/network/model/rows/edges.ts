import { Edge } from '../../../gateway/connections.ts';
import type { CursorKind } from '../../../gateway/cursors.ts';
import type { PostRow } from './post-row.ts';

/** Queries and subscriptions return the same edge. Its cursor is the position of the post, or of the repost, like or bookmark. */
export function postEdge(kind: CursorKind, row: PostRow): Edge<PostRow> {
  return new Edge(kind, row.entry?.position ?? row.position, row.id, row);
}

/** An edge that caches its formatted cursor, because thousands of subscribers may select it. */
export class MemoizedEdge<Node> {
  readonly node: Node;
  readonly #edge: Edge<Node>;
  #cursor: string | undefined;

  constructor(edge: Edge<Node>) {
    this.node = edge.node;
    this.#edge = edge;
  }

  get cursor(): string {
    return (this.#cursor ??= this.#edge.cursor);
  }
}
