import { toPayload } from '../../../model/graphql/payload.ts';
import type { Resolvers } from '../../../model/graphql/resolvers.ts';
import { clearAccountListImport, getAccountListImport, importAccountList } from './service.ts';

export const resolvers = {
  Query: {
    accountListImport: (_, __, context) => getAccountListImport(context),
  },

  Mutation: {
    importAccountList: (_, { input }, context) => toPayload(importAccountList(context, input)),
    clearAccountListImport: (_, __, context) => toPayload(clearAccountListImport(context)),
  },
} satisfies Resolvers;
