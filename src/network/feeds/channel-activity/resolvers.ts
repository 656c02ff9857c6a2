import { viewerOf } from '../../../gateway/context.ts';
import { when } from '../../../platform/maybe-promise.ts';
import { getChannel } from '../../content/channels/service/read.ts';
import { getThreadSummary, identifyThread } from '../../content/thread-follows/thread-state.ts';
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
    threadId: ({ postId }, _, context) => when(identifyThread(context, postId), ({ threadId }) => threadId),
    firstPost: ({ postId }, _, context) => when(identifyThread(context, postId), ({ threadId }) => context.loaders.shownPost(threadId)),
    replyCount: ({ postId }, _, context) => when(getThreadSummary(context, postId), ({ replyCount }) => replyCount),
    isUnread: (thread, _, context) => when(getUnreadInThread(context, thread), ({ isFirstPostUnread }) => isFirstPostUnread),
    unreadReplyIds: (thread, _, context) => when(getUnreadInThread(context, thread), ({ replyIds }) => replyIds),
    firstUnreadReply: (thread, _, context) =>
      when(getUnreadInThread(context, thread), ({ replyIds: [first] }) => (first ? context.loaders.shownPost(first) : null)),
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
