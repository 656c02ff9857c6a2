import { when } from '../../../platform/maybe-promise.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { imageUrl, type Attachment } from './urls.ts';
import { withMeasurements } from './measured.ts';
import { formatPlayback, remoteUrlOf } from './clips/playback.ts';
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
    remoteUrl: remoteUrlOf,
    width: (image, _, context) => when(withMeasurements(context, image), ({ width }) => width),
    height: (image, _, context) => when(withMeasurements(context, image), ({ height }) => height),
    sizeKnown: (image, _, context) => when(withMeasurements(context, image), ({ isSizeUnknown }) => !isSizeUnknown),
    loops: (image, _, context) => when(withMeasurements(context, image), ({ loops = false }) => loops),
    playback: (image, _, context) =>
      when(withMeasurements(context, image), (measured) => formatPlayback(measured, (name) => imageUrl(context, image, name))),
  },
} satisfies Resolvers;
