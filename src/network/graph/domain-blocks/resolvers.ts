import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { blockDomain, hasBlockedDomain, listBlockedDomains, unblockDomain } from './service.ts';

export const resolvers = {
  Query: {
    blockedDomains: (_, args, context) => listBlockedDomains(context, args),
  },

  Mutation: {
    blockDomain: (_, { input }, context) => toPayload(blockDomain(context, input)),
    unblockDomain: (_, { input }, context) => toPayload(unblockDomain(context, input)),
  },

  User: {
    viewerBlocksDomain: (user, _, context) => hasBlockedDomain(context, user),
  },
} satisfies Resolvers;
