import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import type { About } from './settings.ts';
import { findLogoUrl, setSiteLogo } from './logo.ts';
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
    logoUrl: (_, __, { services, clientInfo }) => findLogoUrl(services.about, clientInfo.publicUrl),
    erasedWithinDays: (_, __, { services }) => services.about.erasedWithinDays(),
  },

  Mutation: {
    setSiteLogo: async (_, { mediaId = null }, context) => ({
      ...(await toPayload(setSiteLogo(context, mediaId), [])),
      about: await context.services.about.read(),
    }),
    describeSite: async (_, { input }, context) => ({
      ...(await toPayload(describeSite(context, input))),
      about: await context.services.about.read(),
    }),
  },
} satisfies Resolvers;
