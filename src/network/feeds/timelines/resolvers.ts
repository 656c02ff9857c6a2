import { selectsCounts } from '../../model/graphql/selects-fields.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { getChannelTimeline, watchChannelTimeline } from './channel-service.ts';
import {
  getHashtagTimeline,
  getHomeTimeline,
  getPublicTimeline,
  getUserTimeline,
  watchHashtagTimeline,
  watchHomeTimeline,
  watchHomeTimelineChanges,
  watchPublicTimeline,
  watchUserTimeline,
} from './service.ts';

export const resolvers = {
  Query: {
    homeTimeline: (_, args, context, info) => getHomeTimeline(context, args, { counts: selectsCounts(info) }),
    publicTimeline: (_, args, context, info) => getPublicTimeline(context, args, { counts: selectsCounts(info) }),
    hashtagTimeline: (_, args, context) => getHashtagTimeline(context, args),
  },

  User: {
    async posts(user, args, context, info) {
      if (user.remote && !args.after && !args.before) await context.services.fediverse?.backfillProfile(context, user, false);
      const filter = { includeChannels: args.includeChannels ?? true, onlyMedia: args.onlyMedia ?? false };
      const input = { ...args, ...filter, ...(filter.onlyMedia && { reposts: false }) };
      return getUserTimeline(context, user.id, input, { counts: selectsCounts(info) });
    },
  },

  Channel: {
    posts: (channel, args, context, info) => getChannelTimeline(context, channel, args, { counts: selectsCounts(info) }),
  },

  Subscription: {
    homeTimeline: (_, args, context, info) => watchHomeTimeline(context, args, { counts: selectsCounts(info) }),
    homeTimelineChanges: (_, args, context, info) => watchHomeTimelineChanges(context, args, { counts: selectsCounts(info) }),
    userTimeline: (_, args, context, info) => watchUserTimeline(context, args, { counts: selectsCounts(info) }),
    channelTimeline: (_, args, context, info) => watchChannelTimeline(context, args, { counts: selectsCounts(info) }),
    publicTimeline: (_, args, context, info) => watchPublicTimeline(context, args, { counts: selectsCounts(info) }),
    hashtagTimeline: (_, args, context, info) => watchHashtagTimeline(context, args, { counts: selectsCounts(info) }),
  },
} satisfies Resolvers;
