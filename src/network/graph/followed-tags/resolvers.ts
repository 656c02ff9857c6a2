import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { followTag, followsTag, listFollowedTags, unfollowTag, listFollowedTopics } from './service.ts';

export const resolvers = {
  Query: {
    followedTags: (_, args, context) => listFollowedTags(context, args),
    followedTopics: (_, args, context) => listFollowedTopics(context, args),
    followsTag: (_, args, context) => followsTag(context, args),
  },

  Mutation: {
    followTag: (_, { input }, context) => toPayload(followTag(context, input)),
    unfollowTag: (_, { input }, context) => toPayload(unfollowTag(context, input)),
  },
} satisfies Resolvers;
