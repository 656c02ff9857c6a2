import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import type { About } from './about.ts';
import { describeSite } from './service.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    About: About;
  }
}

export const resolvers = {
  Query: {
    about: (_, __, { services }) => services.about.read(),
  },

  About: {
    erasedWithinDays: (_, __, { services }) => services.about.erasedWithinDays(),
  },

  Mutation: {
    describeSite: async (_, { input }, context) => ({
      ...(await toPayload(describeSite(context, input))),
      about: await context.services.about.read(),
    }),
  },
} satisfies Resolvers;
