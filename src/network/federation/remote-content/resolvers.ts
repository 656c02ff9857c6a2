import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { imageUrl } from '../../instance/media/urls.ts';
import { isSiteFederating } from '../../model/fediverse.ts';
import type { CustomEmoji, RemoteOrigin } from '../../model/remote.ts';
import { findFediverseAddress } from './address.ts';

declare module '../../model/graphql/sources.ts' {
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
  },
  RemoteOrigin: {
    emojis: ({ emojis = [] }) => emojis,
  },
  CustomEmoji: {
    url: ({ image }, _, context) => imageUrl(context, image, 'original'),
    staticUrl: ({ image }, _, context) => imageUrl(context, image, 'small'),
  },
} satisfies Resolvers;
