import { toPayload } from '../../../model/graphql/payload.ts';
import type { Resolvers } from '../../../model/graphql/resolvers.ts';
import { listPurges, purgeDomain } from './service.ts';

export const resolvers = {
  Query: {
    domainPurges: (_, __, context) => listPurges(context),
  },

  Mutation: {
    purgeDomain: (_, { input }, context) => toPayload(purgeDomain(context, input)),
  },
} satisfies Resolvers;
