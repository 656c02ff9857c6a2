import { getRemovedPost, listRemovedPosts, loadRemovedPost, type RemovedPost } from './service/read.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { decodeData } from '../../model/values/data.ts';
import { deleteRemovedPost, removePost } from './service/remove.ts';
import { loadChannel } from '../channels/service/access.ts';
import { removedPostTime } from './queries.ts';
import { restorePost } from './service/restore.ts';
import { toPayload } from '../../model/graphql/payload.ts';
import { uploadsAmong } from '../../model/values/image.ts';
import type { PostId } from '../../model/values/post-id.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    RemovedPost: RemovedPost;
    ChannelPostRemoval: { readonly postId: PostId; readonly postedAt: number; readonly reason: string | null };
  }
}

export const resolvers = {
  Query: {
    removedPost: (_, args, context) => getRemovedPost(context, args),
    removedPosts: (_, args, context) => listRemovedPosts(context, args),
  },

  Mutation: {
    removePost: (_, { input }, context) => toPayload(removePost(context, input)),
    removeChannelPost: (_, { input, reason }, context) => toPayload(removePost(context, { ...input, reason }, { onlyInChannel: true })),
    restorePost: (_, { input }, context) => toPayload(restorePost(context, input)),
    deleteRemovedPost: (_, { input }, context) => toPayload(deleteRemovedPost(context, input)),
  },

  RemovedPost: {
    author: ({ authorId }, _, { loaders }) => loaders.users.load(authorId),
    channel: ({ channelId }, _, context) => channelId && loadChannel(context, channelId),
    createdAt: removedPostTime,
    data: ({ data }) => decodeData(data ?? undefined),
    isEarlierVersion: ({ isEarlierVersion }) => isEarlierVersion ?? false,
    attachments: ({ media }) => media?.length ?? 0,
    pollOptions: ({ poll }) => poll?.options ?? [],
    // The URL of a removed image would let its author keep sharing it.
    media: ({ media, viewerCanRestore }) =>
      viewerCanRestore ? uploadsAmong(media ?? []).map((image) => ({ ...image, isOfRemovedPost: true })) : [],
  },

  Evidence: {
    removed: ({ postId, deleted }, _, context) => (deleted ? loadRemovedPost(context, postId) : null),
  },

  ThreadLine: {
    removedPost: ({ id, deleted }, _, context) => (deleted ? loadRemovedPost(context, id) : null),
  },

  ChannelPostRemoval: {
    post: ({ postId }, _, context) => loadRemovedPost(context, postId),
  },
} satisfies Resolvers;
