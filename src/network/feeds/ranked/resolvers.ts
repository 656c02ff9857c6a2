import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { getFeed, type FeedConnection, type FeedEdge } from './service.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    FeedConnection: FeedConnection;
    FeedEdge: FeedEdge;
  }
}

export const resolvers = {
  Query: {
    feed: (_, args, context) => getFeed(context, args),
  },

  FeedEdge: {
    reasonUser: ({ reasonUserId }, _, { loaders }) => reasonUserId && loaders.shownUser(reasonUserId),
  },
} satisfies Resolvers;
