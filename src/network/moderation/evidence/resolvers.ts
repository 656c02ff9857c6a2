import { toNumericId, unpackPosition } from '../../../events/position.ts';
import { evidenceSigningInput } from '../../instance/media/urls.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import type { Image } from '../../model/image.ts';
import type { Evidence } from './posts.ts';
import { listEvidenceVersions } from './service.ts';
import { decodeData } from '../../model/data.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Evidence: Evidence;
    EvidencePicture: Image;
  }
}

export const resolvers = {
  Evidence: {
    isMessage: ({ isMessage }) => isMessage ?? false,
    data: ({ data }) => decodeData(data),
    isQuote: ({ quotedId }) => quotedId !== undefined,
    edits: (post, _, context) => listEvidenceVersions(context, post),
    url: async ({ postId, handle, place }, _, { loaders, services, clientInfo }) =>
      (await loaders.posts.load(postId)) && `${clientInfo.publicUrl}/@${handle}/${toNumericId(unpackPosition(services.logId, place))}`,
  },

  EvidencePicture: {
    url: ({ id }, _, { services: { images }, clientInfo }) =>
      `${images.urlOf(id, 'original', clientInfo.publicUrl)}?signature=${images.signatures.sign(evidenceSigningInput(id))}`,
  },
} satisfies Resolvers;
