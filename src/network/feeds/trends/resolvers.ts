import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { listRemovedTrends, setTrendRemoved } from './service/moderate.ts';
import { listTrendingHashtags, listTrendingPosts } from './service/read.ts';

export const resolvers = {
  Query: {
    trendingHashtags: (_, args, context) => listTrendingHashtags(context, args),
    trendingPosts: (_, args, context) => listTrendingPosts(context, args),
    removedTrends: (_, args, context) => listRemovedTrends(context, args),
  },

  Mutation: {
    removeTrend: (_, { input }, context) => toPayload(setTrendRemoved(context, input, true)),
    restoreTrend: (_, { input }, context) => toPayload(setTrendRemoved(context, input, false)),
  },
} satisfies Resolvers;
