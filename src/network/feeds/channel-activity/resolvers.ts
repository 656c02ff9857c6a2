import { viewerOf } from '../../../gateway/context.ts';
import { getChannel } from '../../content/channels/service/read.ts';
import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { getActivity, getLatestPost, markChannelRead, type ChannelActivity } from './service.ts';
import type { ChannelChange } from './watchers.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    ChannelActivity: ChannelActivity;
    ChannelActivityChange: ChannelChange;
  }
}

export const resolvers = {
  Mutation: {
    markChannelRead: (_, { input }, context) => toPayload(markChannelRead(context, input)),
  },

  Subscription: {
    channelActivity: (_, __, context) => context.services.channelWatchers.watch(context.services.liveUpdates, viewerOf(context)),
  },

  Channel: {
    viewerActivity: ({ id }, _, context) => getActivity(context, id),
  },

  ChannelActivity: {
    latestPost: ({ channelId }, _, context) => getLatestPost(context, channelId),
  },

  ChannelActivityChange: {
    channel: ({ channelId }, _, context) => channelId && getChannel(context, { id: channelId }),
  },
} satisfies Resolvers;
