import { visit, BREAK } from 'graphql';
import type { GraphQLResolveInfo, OperationDefinitionNode } from 'graphql';

/** Fields of posts and users that others change all the time. */
const counts: ReadonlySet<string> = new Set(['replyCount', 'repostCount', 'likeCount', 'postCount', 'followerCount', 'followingCount']);

/** Operations that come often are the same object each time. */
const known = new WeakMap<OperationDefinitionNode, boolean>();

/** Does the operation ask for counts anywhere? */
export function asksForCounts({ operation, fragments }: Pick<GraphQLResolveInfo, 'operation' | 'fragments'>): boolean {
  let asks = known.get(operation);
  if (asks === undefined) {
    asks = false;
    for (const definition of [operation, ...Object.values(fragments)]) {
      visit(definition, {
        Field({ name }) {
          asks ||= counts.has(name.value);
          return asks ? BREAK : undefined;
        },
      });
    }
    known.set(operation, asks);
  }
  return asks;
}
