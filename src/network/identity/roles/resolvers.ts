import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { getViewerRole } from './service.ts';

export const resolvers = {
  Query: {
    viewerRole: (_, __, context) => getViewerRole(context),
  },
} satisfies Resolvers;
