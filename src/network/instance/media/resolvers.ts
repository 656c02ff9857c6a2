import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { pictureUrl } from './urls.ts';
import type { Attachment } from './urls.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Media: Attachment;
  }
}

export const resolvers = {
  Media: {
    url: (picture, _, context) => pictureUrl(context, picture, 'original'),
    previewUrl: (picture, _, context) => pictureUrl(context, picture, 'small'),
  },
} satisfies Resolvers;
