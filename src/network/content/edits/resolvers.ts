import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { editPost } from './service/edit.ts';
import { listPostVersions, watchPostChanges } from './service/read.ts';
import type { Context } from '../../model/context.ts';
import type { Evidence } from '../../moderation/evidence/posts.ts';
import { readableVersions } from '../../moderation/evidence/service.ts';
import { readVersions, toPostVersion, withPolls } from './versions.ts';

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
} satisfies Resolvers;

export const evidence = {
  Evidence: {
    edits: async (post: Evidence, _: unknown, { services }: Context) =>
      readableVersions(post, withPolls(await readVersions(services, post.postId, null, post.cutoff.history))).map((version) =>
        toPostVersion(version, {}),
      ),
  },
};
