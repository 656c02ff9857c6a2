import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { getSetupLinkState, redeemSetupLink } from './service.ts';

export const resolvers = {
  Query: {
    setupLink: (_, { token }, context) => getSetupLinkState(context, token),
  },

  Mutation: {
    redeemSetupLink: (_, { input }, context) => toPayload(redeemSetupLink(context, input)),
  },
} satisfies Resolvers;
