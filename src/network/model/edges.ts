import { Edge } from '../../gateway/connections.ts';
import type { CursorKind } from '../../gateway/cursors.ts';
import type { PostRow } from './post-row.ts';

/** The edge of a post, the same from a query and from a push. It stands where the post does, or where it was reposted, liked or bookmarked. */
export function postEdge(kind: CursorKind, row: PostRow): Edge<PostRow> {
  return new Edge(kind, row.entry?.position ?? row.position, row.id, row);
}

/** Formats its cursor once: thousands of subscribers may ask for it. */
export class OnceEdge<Node> {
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
