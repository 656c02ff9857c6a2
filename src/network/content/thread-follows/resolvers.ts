import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { followsThread, followThread, unfollowThread } from './service.ts';

export const resolvers = {
  Mutation: {
    followThread: (_, { input }, context) => toPayload(followThread(context, input)),
    unfollowThread: (_, { input }, context) => toPayload(unfollowThread(context, input)),
  },

  Post: {
    viewerFollowsThread: (post, _, context) => followsThread(context, post),
  },
} satisfies Resolvers;
