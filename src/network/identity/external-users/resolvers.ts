import { toPayload, type Payload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { loadUserAt } from '../../model/read-your-writes.ts';
import type { AssignedUser } from './service/assign.ts';
import { getExternalId, getUserByExternalId } from './service/read.ts';
import { createUserToken, type UserToken } from './service/sessions.ts';
import { ensureUser, linkUser } from './service/users.ts';
import { deleteUser } from './service/delete.ts';
import type { UserId } from '../../../events/ids.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    ExternalUserPayload: Payload & Partial<AssignedUser>;
    UserTokenPayload: Payload & Partial<UserToken> & { readonly suspendedId?: UserId };
  }
}

export const resolvers = {
  Query: {
    userByExternalId: (_, { externalId }, context) => getUserByExternalId(context, externalId),
  },

  Mutation: {
    ensureUser: (_, { input }, context) => toPayload(ensureUser(context, input)),
    linkUser: (_, { input }, context) => toPayload(linkUser(context, input)),
    deleteUser: (_, { input }, context) => toPayload(deleteUser(context, input)),
    createUserToken: (_, { input }, context) => toPayload(createUserToken(context, input)),
  },

  ExternalUserPayload: {
    user: ({ userId, position }, _, context) => userId && loadUserAt(context, userId, position),
    created: ({ created = false }) => created,
  },

  User: {
    externalId: ({ id }, _, context) => getExternalId(context, id),
  },
} satisfies Resolvers;
