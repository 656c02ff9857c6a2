import type { Context } from '../../model/context.ts';
import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import type { Result } from '../../model/result.ts';
import { imageUrlsOf } from './about.ts';
import type { About } from './settings.ts';
import { setAccentColor, setSiteImage } from './appearance.ts';
import { describeSite } from './service.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    About: About;
  }
}

const findUrls = async ({ services, clientInfo }: Context) => imageUrlsOf(await services.about.appearance(), clientInfo.publicUrl);

async function toAboutPayload(context: Context, result: Promise<Result>, path: readonly string[] = []) {
  return { ...(await toPayload(result, path)), about: await context.services.about.read() };
}

export const resolvers = {
  Query: {
    about: (_, __, { services }) => services.about.read(),
  },

  About: {
    logoUrl: async (_, __, context) => (await findUrls(context)).iconUrl,
    wideLogoUrl: async (_, __, context) => (await findUrls(context)).wideLogoUrl,
    coverUrl: async (_, __, context) => (await findUrls(context)).coverUrl,
    accentColor: async (_, __, { services }) => (await services.about.appearance()).accentColor,
    erasedWithinDays: (_, __, { services }) => services.about.erasedWithinDays(),
  },

  Mutation: {
    setSiteLogo: (_, { mediaId = null }, context) => toAboutPayload(context, setSiteImage(context, 'logo', mediaId)),
    setSiteCover: (_, { mediaId = null }, context) => toAboutPayload(context, setSiteImage(context, 'cover', mediaId)),
    setAccentColor: (_, { color = null }, context) => toAboutPayload(context, setAccentColor(context, color)),
    describeSite: (_, { input }, context) => toAboutPayload(context, describeSite(context, input), ['input']),
  },
} satisfies Resolvers;
