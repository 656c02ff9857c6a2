import { asksForCounts } from '../../model/graphql/asks-for-counts.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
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
    homeTimeline: (_, args, context, info) => getHomeTimeline(context, args, { counts: asksForCounts(info) }),
    publicTimeline: (_, args, context, info) => getPublicTimeline(context, args, { counts: asksForCounts(info) }),
    hashtagTimeline: (_, args, context) => getHashtagTimeline(context, args),
  },

  User: {
    posts: ({ id }, args, context, info) => getUserTimeline(context, id, args, { counts: asksForCounts(info) }),
  },

  Subscription: {
    homeTimeline: (_, args, context, info) => watchHomeTimeline(context, args, { counts: asksForCounts(info) }),
    homeTimelineChanges: (_, args, context, info) => watchHomeTimelineChanges(context, args, { counts: asksForCounts(info) }),
    userTimeline: (_, args, context, info) => watchUserTimeline(context, args, { counts: asksForCounts(info) }),
    publicTimeline: (_, args, context, info) => watchPublicTimeline(context, args, { counts: asksForCounts(info) }),
    hashtagTimeline: (_, args, context, info) => watchHashtagTimeline(context, args, { counts: asksForCounts(info) }),
  },
} satisfies Resolvers;
