import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { decideChannel, suspendChannel, transferChannel } from './service/decide.ts';
import {
  type ChannelCase,
  describeReportedChannel,
  describeChannelAction,
  getCaseOwner,
  getChannelCase,
  listChannelAppeals,
  listManagers,
  listFormerManagers,
  listCandidates,
  listChannelReports,
  listChannelProfiles,
  listChannelHistory,
  listChannelCases,
} from './service/review.ts';
import { listDeletedChannels } from './deletion-notices.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    ChannelCase: ChannelCase;
  }
}

export const resolvers = {
  Query: { deletedChannels: (_, __, context) => listDeletedChannels(context) },
  Mutation: {
    decideChannel: (_, { input }, context) => toPayload(decideChannel(context, input)),
    transferChannel: (_, { input }, context) => toPayload(transferChannel(context, input)),
    suspendChannel: (_, { input }, context) => toPayload(suspendChannel(context, input)),
  },
  Moderation: {
    channelCases: (_, args, context) => listChannelCases(context, args),
    channelCase: (_, { id }, context) => getChannelCase(context, id),
  },
  ChannelCase: {
    viewerIsManager: ({ managerIds, reviewerId }) => managerIds.includes(reviewerId),
    owner: (found, _, context) => getCaseOwner(context, found),
    managers: (found, _, context) => listManagers(context, found),
    formerManagers: (found, _, context) => listFormerManagers(context, found),
    candidates: (found, _, context) => listCandidates(context, found),
    reports: (found, _, context) => listChannelReports(context, found),
    profiles: (found, _, context) => listChannelProfiles(context, found),
    appeals: (found, _, context) => listChannelAppeals(context, found),
    history: (found, _, context) => listChannelHistory(context, found),
  },
  RecordEntry: {
    channel: (entry, _, context) => describeChannelAction(context, entry),
  },
  OwnReport: {
    channel: ({ userId, place }, _, context) => describeReportedChannel(context, userId, place),
  },
} satisfies Resolvers;
