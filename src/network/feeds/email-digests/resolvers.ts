import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { getEmailDigests, setEmailDigests } from './service.ts';

export const resolvers = {
  Query: {
    emailDigests: (_, args, context) => getEmailDigests(context, args),
  },

  Mutation: {
    setEmailDigests: (_, { input }, context) => toPayload(setEmailDigests(context, input)),
  },
} satisfies Resolvers;
