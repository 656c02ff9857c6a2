import type { UserId } from '../../../events/ids.ts';
import type { TrackedMessage, TrackerRow } from './store.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { toPayload } from '../../model/graphql/payload.ts';
import { getTracker, listTrackedMessages, listTrackers, watchTracker } from './service/read.ts';
import { launchTracker, stopTracker } from './service/manage.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Tracker: TrackerRow;
    TrackedMessage: TrackedMessage;
  }
}

export const resolvers = {
  Query: {
    trackers: (_, args, context) => listTrackers(context, args),
    tracker: (_, { id }, context) => getTracker(context, id),
  },

  Mutation: {
    launchTracker: (_, { input }, context) => toPayload(launchTracker(context, input)),
    stopTracker: (_, { input }, context) => toPayload(stopTracker(context, input)),
  },

  Subscription: {
    trackedMessages: (_, args, context) => watchTracker(context, args),
  },

  Tracker: {
    speed: ({ amount, elapsedSeconds }) => (elapsedSeconds === 0 ? 0 : amount / elapsedSeconds),
    messages: (tracker, args, context) => listTrackedMessages(context, tracker, args),
  },

  TrackedMessage: {
    id: ({ number }) => `tracked-${number}`,
    authorName: async ({ postId, authorId, authorName }, _, { loaders }) =>
      postId === null ? authorName : ((await loaders.users.load(authorId as UserId))?.handle ?? ''),
    text: async ({ postId, text }, _, { loaders }) => (postId === null ? text : ((await loaders.posts.load(postId))?.text ?? '')),
    post: ({ postId }, _, { loaders }) => (postId === null ? null : loaders.posts.load(postId)),
  },
} satisfies Resolvers;
