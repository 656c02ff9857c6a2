import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { getThread } from '../threads/service/read.ts';
import { canChangeLock, lockThread } from './service.ts';
import { loadThreadState } from '../threads/state.ts';

export const resolvers = {
  Mutation: {
    lockThread: (_, { input }, context) => toPayload(lockThread(context, input)),
  },

  Post: {
    threadLocked: async (post, _, context) => (await getThread(context, post)).lockedBy !== null,
    viewerCanLockThread: (post, _, context) => canChangeLock(context, post),
  },

  ThreadActivity: {
    isLocked: async ({ postId }, _, context) => (await loadThreadState(postId, context)).lockedBy !== null,
  },
} satisfies Resolvers;
