import type { Edge } from '../../../../gateway/connections.ts';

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
