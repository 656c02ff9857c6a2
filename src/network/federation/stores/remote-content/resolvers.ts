import { resolveIf } from '../../../../gateway/graphql/site-resolver.ts';
import { countReactions } from '../../../content/reactions/emojis.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import type { Context } from '../../../model/context.ts';
import type { Resolvers } from '../../../model/graphql/resolvers.ts';
import { imageUrl } from '../../../instance/media/urls.ts';
import type { CustomEmoji, RemoteOrigin } from '../../../model/values/remote.ts';
import { when, type MaybePromise } from '../../../../platform/maybe-promise.ts';
import { findFediverseAddress } from './address.ts';
import { shownPostCounts, shownUserCounts } from './counts.ts';
import { isSiteFederating } from '../../../instance/members-only/federating.ts';

declare module '../../../model/graphql/sources.ts' {
  interface Sources {
    RemoteOrigin: RemoteOrigin;
    CustomEmoji: CustomEmoji;
  }
}

function count<Name extends string, Row extends Record<Name, number> & { readonly remote?: unknown }>(
  name: Name,
  shownCounts: (context: Context, row: Row) => MaybePromise<Record<Name, number>>,
) {
  return resolveIf(
    (row: Row) => row.remote,
    (row, _: object, context: Context): MaybePromise<number> => when(shownCounts(context, row), (counts) => counts[name]),
    (row) => row[name],
  );
}

export const resolvers = {
  About: {
    federates: (_, __, { services }) => isSiteFederating(services),
  },
  User: {
    fediverseAddress: (user, _, context) => findFediverseAddress(context, user),
    followerCount: count('followerCount', shownUserCounts),
    followingCount: count('followingCount', shownUserCounts),
    postCount: count('postCount', shownUserCounts),
  },
  Post: {
    likeCount: count('likeCount', shownPostCounts),
    reactions: resolveIf(
      (post: PostRow) => post.remote,
      (post, _: object, context: Context) => when(shownPostCounts(context, post), (counts) => countReactions(counts, context)),
      countReactions,
    ),
    repostCount: count('repostCount', shownPostCounts),
    replyCount: count('replyCount', shownPostCounts),
  },
  RemoteOrigin: {
    emojis: ({ emojis = [] }) => emojis,
  },
  CustomEmoji: {
    url: ({ image }, _, context) => imageUrl(context, image, 'original'),
    staticUrl: ({ image }, _, context) => imageUrl(context, image, 'small'),
  },
} satisfies Resolvers;
