import type { Resolvers } from '../../../model/graphql/resolvers.ts';
import { toPayload } from '../../../model/graphql/payload.ts';
import { listPeers, retryDeliveries } from './service.ts';

export const resolvers = {
  Query: {
    peers: (_, { search }, context) => listPeers(context, search),
  },

  Mutation: {
    retryDeliveries: (_, { host }, context) => toPayload(retryDeliveries(context, host ?? null), []),
  },
} satisfies Resolvers;
