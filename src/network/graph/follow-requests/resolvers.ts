import { viewerOf } from '../../../gateway/context.ts';
import { toPayload, type Payload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { loadUserAt } from '../../model/read-your-writes.ts';
import { hasRelationship, ownUserConnection } from '../relationships/service.ts';
import { acceptFollower, removeFollower, setAccountLocked } from './service.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    LockPayload: Payload;
  }
}

export const resolvers = {
  Query: {
    followRequests: (_, args, context) => ownUserConnection(context, 'requests', args),
  },

  Mutation: {
    lockAccount: (_, { input }, context) => toPayload(setAccountLocked(context, { ...input, locked: true })),
    unlockAccount: (_, { input }, context) => toPayload(setAccountLocked(context, { ...input, locked: false })),
    acceptFollower: (_, { input }, context) => toPayload(acceptFollower(context, input)),
    refuseFollower: (_, { input }, context) => toPayload(removeFollower(context, input)),
    removeFollower: (_, { input }, context) => toPayload(removeFollower(context, input)),
  },

  LockPayload: {
    viewer: ({ position }, _, context) => loadUserAt(context, viewerOf(context), position),
  },

  User: {
    locked: ({ id, remote }, _, { loaders }) => remote?.locked ?? loaders.shownRelation(id, 'locked'),
    viewerRequested: ({ id }, _, context) => hasRelationship(context, id, 'requested'),
    requestedViewer: ({ id }, _, context) => hasRelationship(context, id, 'requestedBy'),
  },
} satisfies Resolvers;
