/** The schema coordinates that are gone. */
export const removed: readonly string[];

/** Turns a recorded GraphQL document, or a request line such as `GET /events`, into today's equivalent. */
export function rewriteQuery(text: string): string;

/** `path` looks like `.post.replies.edges.0.node.id`. A list of another length is one difference. */
export function acceptDifference(set: string, step: string, path: string, expected: unknown, actual: unknown): boolean;
