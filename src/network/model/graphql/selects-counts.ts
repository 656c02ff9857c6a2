import { visit, BREAK, type GraphQLResolveInfo, type OperationDefinitionNode } from 'graphql';

/** The counters of posts and users, which change frequently. */
const countFields: ReadonlySet<string> = new Set([
  'replyCount',
  'repostCount',
  'likeCount',
  'postCount',
  'followerCount',
  'followingCount',
]);

/** Parsed documents are cached, so a frequent operation is the same object in every request. */
const cache = new WeakMap<OperationDefinitionNode, boolean>();

/** Whether the operation selects a counter at any depth. */
export function selectsCounts({ operation, fragments }: Pick<GraphQLResolveInfo, 'operation' | 'fragments'>): boolean {
  let selects = cache.get(operation);
  if (selects === undefined) {
    selects = false;
    for (const definition of [operation, ...Object.values(fragments)]) {
      visit(definition, {
        Field({ name }) {
          selects ||= countFields.has(name.value);
          return selects ? BREAK : undefined;
        },
      });
    }
    cache.set(operation, selects);
  }
  return selects;
}
