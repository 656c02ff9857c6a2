import { rethrowAsApiError } from '../../model/settings/append-failure.ts';
import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { previewOf } from './read.ts';
import { areLinkPreviewsEnabled, setLinkPreviews } from './setting.ts';
import { removeLinkPreview } from './remove.ts';

export const resolvers = {
  Mutation: {
    removeLinkPreview: (_, { input }, context) => toPayload(removeLinkPreview(context, input)),
    setLinkPreviews: (_, { enabled }, context) => toPayload(setLinkPreviews(context, enabled)),
  },

  Post: {
    linkPreview: previewOf,
  },

  About: {
    linkPreviews: (_, __, { services }) => areLinkPreviewsEnabled(services.systemStreams.log).catch(rethrowAsApiError),
  },
} satisfies Resolvers;
