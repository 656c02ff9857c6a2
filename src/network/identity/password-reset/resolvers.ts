import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { requestPasswordReset, resetPassword } from './service.ts';

export const resolvers = {
  Mutation: {
    requestPasswordReset: (_, { input }, context) => toPayload(requestPasswordReset(context, input)),
    resetPassword: (_, { input }, context) => toPayload(resetPassword(context, input)),
  },
} satisfies Resolvers;
