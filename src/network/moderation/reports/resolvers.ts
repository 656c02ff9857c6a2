import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { fileReport } from './service/file.ts';

export const resolvers = {
  Mutation: {
    report: (_, { input }, context) => toPayload(fileReport(context, input)),
  },
} satisfies Resolvers;
