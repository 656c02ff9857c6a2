import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import {
  appealDecision,
  countUnreadNotices,
  deleteSuspendedAccount,
  getAccountStatus,
  issuePass,
  listNotices,
  listOwnReports,
  listUnreadNotices,
  markNoticesRead,
  watchAccountStatus,
  type AccountStatus,
} from './service.ts';
import type { OwnReport } from './queries.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Standing: AccountStatus;
    StandingChange: object;
    OwnReport: OwnReport;
  }
}

export const resolvers = {
  Query: {
    standing: (_, args, context) => getAccountStatus(context, args),
    unreadStanding: (_, args, context) => countUnreadNotices(context, args),
  },

  Mutation: {
    appeal: (_, { input }, context) => toPayload(appealDecision(context, input)),
    deleteSuspendedAccount: (_, { input }, context) => toPayload(deleteSuspendedAccount(context, input)),
    markStandingRead: (_, args, context) => toPayload(markNoticesRead(context, args)),
  },

  Subscription: {
    standingChanges: (_, __, context) => watchAccountStatus(context),
  },

  Standing: {
    history: (status, _, context) => listNotices(context, status),
    unread: (status, _, context) => listUnreadNotices(context, status),
    reports: (status, _, context) => listOwnReports(context, status),
  },

  StandingChange: {
    unread: (_, args, context) => countUnreadNotices(context, args),
  },

  SessionPayload: {
    pass: ({ suspendedId }, _, context) => suspendedId && issuePass(context, suspendedId),
  },

  UserTokenPayload: {
    pass: ({ suspendedId }, _, context) => suspendedId && issuePass(context, suspendedId),
  },
} satisfies Resolvers;
