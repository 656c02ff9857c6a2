import { pageRange } from '../../../gateway/connections.ts';
import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { isPinned, listPinnedPosts, pinPost, unpinPost } from './service.ts';

export const resolvers = {
  Mutation: {
    pin: (_, { input }, context) => toPayload(pinPost(context, input)),
    unpin: (_, { input }, context) => toPayload(unpinPost(context, input)),
  },

  User: {
    async pinnedPosts({ id }, args, context) {
      const { count } = pageRange(args, 'pins', context.services.logId);
      return (await listPinnedPosts(context, id)).slice(0, count);
    },
  },

  Post: {
    pinned: (post, _, context) => isPinned(context, post),
  },
} satisfies Resolvers;
