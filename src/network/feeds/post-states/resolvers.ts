import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { watchPostStates } from './service.ts';

export const resolvers = {
  Subscription: {
    postStates: (_, args, context) => watchPostStates(context, args),
  },
} satisfies Resolvers;
