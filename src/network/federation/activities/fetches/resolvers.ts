import type { Resolvers } from '../../../model/graphql/resolvers.ts';
import { getBackfill, getHomeBackfill } from './backfill/queries.ts';

export const resolvers = {
  Query: {
    backfill: (_, { id }, context) => getBackfill(context, id),
    homeBackfill: (_, __, context) => getHomeBackfill(context),
  },
  Post: {
    backfill: (post, _, context) => context.services.fediverse?.backfillThread(context, post) ?? null,
  },
  User: {
    backfill: (user, { older }, context) => context.services.fediverse?.backfillProfile(context, user, older ?? false) ?? null,
  },
} satisfies Resolvers;
