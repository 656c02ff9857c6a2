import { siteResolver } from '../../../gateway/graphql/site-resolver.ts';
import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { SessionSummary } from '../../../gateway/sessions/sessions.ts';
import { toPayload, type Payload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { loadUserAt, waitForLogTail } from '../../model/read-your-writes.ts';
import { profileUrl, joinedAt } from '../../model/rows/user-row.ts';
import type { OpenedSession } from './open-session.ts';
import { deleteAccount } from './service/delete.ts';
import { createLoginLink, loginByLink } from './service/login-links.ts';
import { changePassword, hasPassword, reauthenticateByPassword, removePassword } from './service/password.ts';
import { getUser, getViewer, updateProfile } from './service/profile.ts';
import { createRecoveryCode, getRecoveryCodeDate, recoverAccount } from './service/recovery.ts';
import { endSession, listSessions, login, logout, logoutEverywhere } from './service/sessions.ts';
import { decodeData } from '../../model/values/data.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Session: SessionSummary;
    SessionPayload: Payload & Partial<OpenedSession> & { readonly suspendedId?: UserId };
    /** `userId` defaults to the viewer. */
    UserPayload: Payload & { readonly userId?: UserId };
    /** The viewer's login methods. Each field has its own resolver. */
    WaysIn: object;
  }
}

export const resolvers = {
  Query: {
    viewer: (_, args, context) => getViewer(context, args),
    user: (_, args, context) => getUser(context, args),
    sessions: (_, __, context) => listSessions(context),
    async waysIn(_, __, context) {
      viewerOf(context);
      await waitForLogTail(context.services);
      return {};
    },
  },

  Mutation: {
    updateProfile: (_, { input }, context) => toPayload(updateProfile(context, input)),
    deleteAccount: (_, { input }, context) => toPayload(deleteAccount(context, input)),
    login: (_, { input }, context) => toPayload(login(context, input)),
    logout: (_, __, context) => toPayload(logout(context)),
    logoutEverywhere: (_, __, context) => toPayload(logoutEverywhere(context)),
    endSession: (_, { id }, context) => toPayload(endSession(context, id)),
    changePassword: (_, { input }, context) => toPayload(changePassword(context, input)),
    removePassword: (_, __, context) => toPayload(removePassword(context)),
    proveByPassword: (_, { input }, context) => toPayload(reauthenticateByPassword(context, input)),
    makeRecoveryCode: (_, __, context) => toPayload(createRecoveryCode(context)),
    recoverAccount: (_, { input }, context) => toPayload(recoverAccount(context, input)),
    makeLoginLink: (_, __, context) => toPayload(createLoginLink(context)),
    loginByLink: (_, { input }, context) => toPayload(loginByLink(context, input)),
  },

  User: {
    fields: ({ fields }) => fields ?? [],
    bot: ({ bot }) => bot ?? false,
    data: ({ data }) => decodeData(data),
    createdAt: joinedAt,
    url: siteResolver((user, _, { clientInfo }) => profileUrl(clientInfo.publicUrl, user)),
  },

  UserPayload: {
    user: ({ position, userId }, _, context) => position && loadUserAt(context, userId ?? viewerOf(context), position),
  },

  Session: {
    id: ({ sessionId }) => sessionId,
    current: ({ sessionId }, _, { session }) => sessionId === session?.sessionId,
  },

  SessionPayload: {
    token: async ({ session }) => (await session)?.token,
    expiresAt: async ({ session }) => (await session)?.expiresAt,
    user: ({ userId, position }, _, context) => userId && loadUserAt(context, userId, position),
  },

  WaysIn: {
    password: (_, __, context) => hasPassword(context),
    recoveryCodeMadeAt: (_, __, context) => getRecoveryCodeDate(context),
  },
} satisfies Resolvers;
