import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { imageUrl } from './urls.ts';
import type { Attachment } from './urls.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Media: Attachment;
  }
}

export const resolvers = {
  Media: {
    url: (image, _, context) => imageUrl(context, image, 'original'),
    previewUrl: (image, _, context) => imageUrl(context, image, 'small'),
  },
} satisfies Resolvers;
