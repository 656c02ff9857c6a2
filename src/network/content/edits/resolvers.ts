import { decodeData } from '../../model/values/data.ts';
import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { editPost } from './service/edit.ts';
import { listPostVersions, watchPostChanges } from './service/read.ts';
import type { PostVersion } from './versions.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    PostVersion: PostVersion;
  }
}

export const resolvers = {
  Mutation: {
    editPost: (_, { input }, context) => toPayload(editPost(context, input)),
  },

  Subscription: {
    postChanges: (_, args, context) => watchPostChanges(context, args),
  },

  Post: {
    editedAt: ({ edited }) => edited?.at,
    edits: (post, args, context) => listPostVersions(context, post, args),
  },

  PostVersion: {
    data: ({ data }) => decodeData(data),
  },
} satisfies Resolvers;
