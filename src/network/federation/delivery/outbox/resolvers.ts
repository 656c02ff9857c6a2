import { listUndelivered } from './undelivered.ts';
import type { Resolvers } from '../../../model/graphql/resolvers.ts';

export const resolvers = {
  Message: {
    undelivered: (message, _, context) => listUndelivered(context, message),
  },
} satisfies Resolvers;
