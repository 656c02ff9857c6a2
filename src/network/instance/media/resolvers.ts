import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { imageUrl, type Attachment } from './urls.ts';
import { formatPlayback } from './clips/playback.ts';
import { getStorageUse } from './service/storage-use.ts';
import { getUploadLimits } from './service/upload-limits.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Media: Attachment;
  }
}

export const resolvers = {
  Query: {
    uploadLimits: (_, __, context) => getUploadLimits(context),
    storageUse: (_, __, context) => getStorageUse(context),
  },

  Media: {
    url: (image, _, context) => imageUrl(context, image, 'original'),
    previewUrl: (image, _, context) => imageUrl(context, image, 'small'),
    playback: (image, _, context) => formatPlayback(image, (name) => imageUrl(context, image, name)),
  },
} satisfies Resolvers;
