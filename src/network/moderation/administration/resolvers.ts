import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { giveResetLink } from './service/reset-links.ts';
import { setModerator } from './service/roles.ts';

export const resolvers = {
  Mutation: {
    setModerator: (_, { input }, context) => toPayload(setModerator(context, input)),
    giveResetLink: (_, { input }, context) => toPayload(giveResetLink(context, { ...input, publicUrl: context.clientInfo.publicUrl })),
  },
} satisfies Resolvers;
