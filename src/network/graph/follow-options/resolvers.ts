import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { getFollowOptions, setFollowOptions } from './service.ts';

export const resolvers = {
  Mutation: {
    setFollowOptions: (_, { input }, context) => toPayload(setFollowOptions(context, input)),
  },
  User: {
    viewerFollowOptions: ({ id }, _, context) => getFollowOptions(context, id),
  },
} satisfies Resolvers;
