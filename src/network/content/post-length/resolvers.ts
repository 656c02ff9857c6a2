import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { setPostLength } from './service.ts';
import { postLength } from './setting.ts';

export const resolvers = {
  Mutation: {
    async setPostLength(_, { length }, context) {
      await setPostLength(context, length);
      return { about: await context.services.about.read(), userErrors: [] };
    },
  },

  About: {
    postLength: (_, __, { services }) => services.settings.current(postLength),
  },
} satisfies Resolvers;
