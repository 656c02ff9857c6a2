import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { setMediaPerPost } from './service.ts';
import { mediaPerPost } from './setting.ts';

export const resolvers = {
  Mutation: {
    async setMediaPerPost(_, { count }, context) {
      await setMediaPerPost(context, count);
      return { about: await context.services.about.read(), userErrors: [] };
    },
  },

  About: {
    mediaPerPost: (_, __, { services }) => services.settings.current(mediaPerPost),
  },
} satisfies Resolvers;
