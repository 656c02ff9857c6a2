import { toPayload } from '../../model/graphql/payload.ts';
import { relationshipPayloadFields, type RelationshipPayload } from '../../model/graphql/relationship-payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { hasRelationship, ownUserConnection } from '../relationships/service.ts';
import type { SuspendedAccount } from '../relationships/suspended.ts';
import { blockUser, getMuteExpiry, getSuspendedAccount, listSuspendedAccounts, muteUser, unblockUser, unmuteUser } from './service.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    BlockPayload: RelationshipPayload;
    MutePayload: RelationshipPayload;
    SuspendedAccount: SuspendedAccount;
  }
}

export const resolvers = {
  Query: {
    blockedUsers: (_, args, context) => ownUserConnection(context, 'blocked', args),
    mutedUsers: (_, args, context) => ownUserConnection(context, 'muted', args),
    suspendedAccount: (_, args, context) => getSuspendedAccount(context, args),
    suspendedAccounts: (_, args, context) => listSuspendedAccounts(context, args),
  },

  Mutation: {
    block: (_, { input }, context) => toPayload(blockUser(context, input)),
    unblock: (_, { input }, context) => toPayload(unblockUser(context, input)),
    mute: (_, { input }, context) => toPayload(muteUser(context, input)),
    unmute: (_, { input }, context) => toPayload(unmuteUser(context, input)),
  },

  BlockPayload: relationshipPayloadFields,
  MutePayload: relationshipPayloadFields,

  User: {
    viewerBlocks: ({ id }, _, context) => hasRelationship(context, id, 'blocks'),
    viewerMutes: ({ id }, _, context) => hasRelationship(context, id, 'mutes'),
    viewerMutesUntil: ({ id }, _, context) => getMuteExpiry(context, id),
  },

  SuspendedAccount: {
    followsViewer: ({ id }, _, { loaders }) => loaders.relations.flag(id, 'followedBy'),
    requestedViewer: ({ id }, _, { loaders }) => loaders.relations.flag(id, 'requestedBy'),
    viewerFollows: ({ id }, _, { loaders }) => loaders.relations.flag(id, 'follows'),
    viewerRequested: ({ id }, _, { loaders }) => loaders.relations.flag(id, 'requested'),
    viewerBlocks: ({ id }, _, { loaders }) => loaders.relations.flag(id, 'blocks'),
    viewerMutes: ({ id }, _, { loaders }) => loaders.relations.flag(id, 'mutes'),
  },
} satisfies Resolvers;
