import { when } from '../../../platform/maybe-promise.ts';
import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { getThread } from '../threads/service/read.ts';
import { canChangeLock, lockThread } from './service.ts';
import { identifyThread } from '../thread-follows/thread-state.ts';

export const resolvers = {
  Mutation: {
    lockThread: (_, { input }, context) => toPayload(lockThread(context, input)),
  },

  Post: {
    threadLocked: async (post, _, context) => (await getThread(context, post)).lockedBy !== null,
    viewerCanLockThread: (post, _, context) => canChangeLock(context, post),
  },

  ThreadActivity: {
    isLocked: ({ postId }, _, context) => when(identifyThread(context, postId), ({ isLocked }) => isLocked),
  },
} satisfies Resolvers;
