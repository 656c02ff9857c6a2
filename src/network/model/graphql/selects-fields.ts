import { visit, BREAK, type GraphQLResolveInfo, type OperationDefinitionNode } from 'graphql';

/** Returns a test of whether an operation selects a field with one of these names, at any depth. */
export function selectsAnyOf(...names: readonly string[]): (info: Pick<GraphQLResolveInfo, 'operation' | 'fragments'>) => boolean {
  // Parsed documents are cached, so a frequent operation is the same object in every request.
  const cache = new WeakMap<OperationDefinitionNode, boolean>();
  return ({ operation, fragments }) => {
    let selects = cache.get(operation);
    if (selects === undefined) {
      selects = false;
      for (const definition of [operation, ...Object.values(fragments)]) {
        visit(definition, {
          Field({ name }) {
            selects ||= names.includes(name.value);
            return selects ? BREAK : undefined;
          },
        });
      }
      cache.set(operation, selects);
    }
    return selects;
  };
}

/** The counters of posts and users change frequently. */
export const selectsCounts = selectsAnyOf(
  'replyCount',
  'repostCount',
  'likeCount',
  'reactions',
  'postCount',
  'followerCount',
  'followingCount',
);
