import type { Resolvers } from '../../../model/graphql/resolvers.ts';
import { listServerBudgets } from './service.ts';

export const resolvers = {
  Query: {
    serverBudgets: (_, __, context) => listServerBudgets(context),
  },
} satisfies Resolvers;
