import type { Resolvers } from '../../../model/graphql/resolvers.ts';
import { imageUrl } from '../../../instance/media/urls.ts';
import type { CustomEmoji, RemoteOrigin } from '../../../model/values/remote.ts';
import { when } from '../../../../platform/maybe-promise.ts';
import { findFediverseAddress } from './address.ts';
import { shownPostCounts, shownUserCounts } from './counts.ts';
import { isSiteFederating } from '../../../instance/members-only/federating.ts';

declare module '../../../model/graphql/sources.ts' {
  interface Sources {
    RemoteOrigin: RemoteOrigin;
    CustomEmoji: CustomEmoji;
  }
}

export const resolvers = {
  About: {
    federates: (_, __, { services }) => isSiteFederating(services),
  },
  User: {
    fediverseAddress: (user, _, context) => findFediverseAddress(context, user),
    followerCount: (user, _, context) =>
      user.remote ? when(shownUserCounts(context, user), ({ followerCount }) => followerCount) : user.followerCount,
    followingCount: (user, _, context) =>
      user.remote ? when(shownUserCounts(context, user), ({ followingCount }) => followingCount) : user.followingCount,
    postCount: (user, _, context) => (user.remote ? when(shownUserCounts(context, user), ({ postCount }) => postCount) : user.postCount),
  },
  Post: {
    likeCount: (post, _, context) => (post.remote ? when(shownPostCounts(context, post), ({ likeCount }) => likeCount) : post.likeCount),
    repostCount: (post, _, context) =>
      post.remote ? when(shownPostCounts(context, post), ({ repostCount }) => repostCount) : post.repostCount,
    replyCount: (post, _, context) =>
      post.remote ? when(shownPostCounts(context, post), ({ replyCount }) => replyCount) : post.replyCount,
  },
  RemoteOrigin: {
    emojis: ({ emojis = [] }) => emojis,
  },
  CustomEmoji: {
    url: ({ image }, _, context) => imageUrl(context, image, 'original'),
    staticUrl: ({ image }, _, context) => imageUrl(context, image, 'small'),
  },
} satisfies Resolvers;
