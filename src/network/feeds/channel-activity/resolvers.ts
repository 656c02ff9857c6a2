import { viewerOf } from '../../../gateway/context.ts';
import { getChannel } from '../../content/channels/service/read.ts';
import { loadThreadState } from '../../content/thread-follows/thread-state.ts';
import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { markAllChannelsRead, markChannelRead, markPostsRead } from './mark-read.ts';
import { getActivity, getLatestPost, listUnreadThreads, oldestUnreadPostOf, type ChannelActivity } from './service.ts';
import { getUnreadInThread, type ThreadActivity } from './threads.ts';
import type { ChannelChange } from './watchers.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    ChannelActivity: ChannelActivity;
    ChannelActivityChange: ChannelChange;
    ThreadActivity: ThreadActivity;
  }
}

export const resolvers = {
  Mutation: {
    markChannelRead: (_, { input }, context) => toPayload(markChannelRead(context, input)),
    markAllChannelsRead: (_, __, context) => toPayload(markAllChannelsRead(context)),
    markPostsRead: (_, { ids }, context) => toPayload(markPostsRead(context, ids)),
  },

  Subscription: {
    channelActivity: (_, __, context) => context.services.channelWatchers.watch(context.services.liveUpdates, viewerOf(context)),
  },

  Channel: {
    viewerActivity: ({ id }, _, context) => getActivity(context, id),
  },

  Post: {
    threadActivity: ({ id, channel }, { onlyInChannels }) => (channel || !onlyInChannels ? { postId: id } : null),
  },

  ThreadActivity: {
    threadId: async (thread, _, context) => (await loadThreadState(context, thread.postId)).threadId,
    firstPost: async (thread, _, context) => context.loaders.shownPost((await loadThreadState(context, thread.postId)).threadId),
    replyCount: async (thread, _, context) => (await loadThreadState(context, thread.postId)).replyCount,
    isUnread: async (thread, _, context) => (await getUnreadInThread(context, thread)).isFirstPostUnread,
    unreadReplyIds: async (thread, _, context) => (await getUnreadInThread(context, thread)).replyIds,
    async firstUnreadReply(thread, _, context) {
      const [first] = (await getUnreadInThread(context, thread)).replyIds;
      return first ? context.loaders.shownPost(first) : null;
    },
  },

  ChannelActivity: {
    unreadCount: async (activity, { includeReplies }, context) =>
      (includeReplies === false ? activity.postIds : await listUnreadThreads(context, activity)).length,
    oldestUnreadPostId: oldestUnreadPostOf,
    unreadThreads: async (activity, _, context) => (await listUnreadThreads(context, activity)).map((postId) => ({ postId })),
    latestPost: ({ channelId }, _, context) => getLatestPost(context, channelId),
  },

  ChannelActivityChange: {
    channel: ({ channelId }, _, context) => channelId && getChannel(context, { id: channelId }),
  },
} satisfies Resolvers;
