import { toPayload } from '../../model/graphql/payload.ts';
import { relationshipPayloadFields, type RelationshipPayload } from '../../model/graphql/relationship-payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { hasRelationship, userConnection } from '../relationships/service.ts';
import { followUser, unfollowUser } from './service.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    FollowPayload: RelationshipPayload;
  }
}

export const resolvers = {
  Mutation: {
    follow: (_, { input }, context) => toPayload(followUser(context, input)),
    unfollow: (_, { input }, context) => toPayload(unfollowUser(context, input)),
  },

  FollowPayload: relationshipPayloadFields,

  User: {
    viewerFollows: ({ id }, _, context) => hasRelationship(context, id, 'follows'),
    followsViewer: ({ id }, _, context) => hasRelationship(context, id, 'followedBy'),
    followers: ({ id }, args, context) => userConnection(context, 'followers', id, args),
    following: ({ id }, args, context) => userConnection(context, 'following', id, args),
  },
} satisfies Resolvers;
