import { viewerOf } from '../../../gateway/context.ts';
import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import { getPost } from '../posts/service/read.ts';
import { getViewerReaction, setReactionEmojis } from './emojis.ts';
import { listLikers } from './likers.ts';
import {
  bookmarkPost,
  hasReacted,
  likePost,
  listBookmarkedPosts,
  listLikedPosts,
  listReposters,
  removeBookmark,
  repost,
  undoRepost,
  unlikePost,
} from './service.ts';
import { reactionEmojis } from './setting.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    LikePayload: Sources['PostPayload'];
    RepostPayload: Sources['PostPayload'];
    BookmarkPayload: Sources['PostPayload'];
  }
}

const payload = {
  post: ({ postId, position }, _, context) => (postId ? getPost(context, { id: postId, atLeast: position }) : null),
  async viewer({ postId, position }, _, context) {
    if (postId === undefined) return null;
    await waitForAtLeast(context, ['network'], position);
    return context.loaders.users.load(viewerOf(context));
  },
} satisfies Resolvers['LikePayload'];

export const resolvers = {
  Query: {
    likedPosts: (_, args, context) => listLikedPosts(context, args),
    bookmarkedPosts: (_, args, context) => listBookmarkedPosts(context, args),
  },

  Mutation: {
    like: (_, { input }, context) => toPayload(likePost(context, input)),
    unlike: (_, { input }, context) => toPayload(unlikePost(context, input)),
    repost: (_, { input }, context) => toPayload(repost(context, input)),
    undoRepost: (_, { input }, context) => toPayload(undoRepost(context, input)),
    bookmark: (_, { input }, context) => toPayload(bookmarkPost(context, input)),
    removeBookmark: (_, { input }, context) => toPayload(removeBookmark(context, input)),
    async setReactionEmojis(_, { emojis }, context) {
      const { userErrors } = await toPayload(setReactionEmojis(context, emojis), []);
      return { about: await context.services.about.read(), userErrors };
    },
  },

  About: {
    reactionEmojis: (_, __, { services }) => services.settings.current(reactionEmojis),
  },

  LikePayload: payload,
  RepostPayload: payload,
  BookmarkPayload: { post: payload.post },

  Post: {
    viewerReaction: (post, _, context) => getViewerReaction(context, post),
    viewerLikes: (post, _, context) => hasReacted(context, post, 'liked'),
    viewerReposted: (post, _, context) => hasReacted(context, post, 'reposted'),
    viewerBookmarked: (post, _, context) => hasReacted(context, post, 'bookmarked'),
    likedBy: ({ id }, args, context) => listLikers(context, id, args),
    repostedBy: ({ id }, args, context) => listReposters(context, id, args),
  },

  PostEdge: {
    repostedBy: ({ node: { entry } }, _, { loaders }) => (entry?.repostedBy ? loaders.shownUser(entry.repostedBy) : null),
  },
} satisfies Resolvers;
