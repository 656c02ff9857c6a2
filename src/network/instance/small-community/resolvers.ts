import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { setSmallCommunity } from './service.ts';
import { smallCommunity } from './setting.ts';

export const resolvers = {
  Mutation: {
    async setSmallCommunity(_, { on }, context) {
      await setSmallCommunity(context, on);
      return { about: await context.services.about.read(), userErrors: [] };
    },
  },

  About: {
    smallCommunity: (_, __, { services }) => services.settings.current(smallCommunity),
  },
} satisfies Resolvers;
