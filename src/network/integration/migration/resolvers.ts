import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { getPostByExternalId } from './service.ts';

export const resolvers = {
  Query: {
    postByExternalId: (_, { externalId }, context) => getPostByExternalId(context, externalId),
  },

  Post: {
    externalId: ({ migratedId }, _, { hasServerKey }) => (hasServerKey ? migratedId : null),
  },
} satisfies Resolvers;
