import { externalIdOf } from '../../content/posts/details.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { getPostByExternalId, getPostsByExternalId } from './service.ts';

export const resolvers = {
  Query: {
    postByExternalId: (_, { externalId }, context) => getPostByExternalId(context, externalId),
    postsByExternalId: (_, args, context) => getPostsByExternalId(context, args),
  },

  Post: {
    externalId: (post, _, { hasServerKey }) => (hasServerKey ? externalIdOf(post) : null),
  },
} satisfies Resolvers;
