import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { getEmailDigests, setEmailDigests } from './service.ts';

export const resolvers = {
  Query: {
    emailDigests: async (_, args, context) => (await getEmailDigests(context, args)).enabled,
    emailDigestsIncludeChannels: async (_, args, context) => (await getEmailDigests(context, args)).includeChannels,
  },

  Mutation: {
    setEmailDigests: (_, { input }, context) => toPayload(setEmailDigests(context, input)),
  },
} satisfies Resolvers;
