import { evidenceUrl, type EvidenceImage } from '../../instance/media/urls.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import type { Evidence } from './posts.ts';
import { listEvidenceVersions } from './service.ts';
import { decodeData } from '../../model/values/data.ts';
import { formatPlayback } from '../../instance/media/clips/playback.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Evidence: Evidence;
    EvidencePicture: EvidenceImage;
  }
}

export const resolvers = {
  Evidence: {
    isMessage: ({ isMessage }) => isMessage ?? false,
    data: ({ data }) => decodeData(data),
    isQuote: ({ quotedId }) => quotedId !== undefined,
    edits: (post, _, context) => listEvidenceVersions(context, post),
    url: async ({ postId, handle, place }, _, { loaders, services, clientInfo }) =>
      (await loaders.posts.load(postId)) && `${clientInfo.publicUrl}/@${handle}/${services.numericIds.formatPlace(place)}`,
  },

  EvidencePicture: {
    url: (image, _, context) => evidenceUrl(context, image, 'original'),
    playback: (image, _, context) => formatPlayback(image, (name) => evidenceUrl(context, image, name)),
  },
} satisfies Resolvers;
