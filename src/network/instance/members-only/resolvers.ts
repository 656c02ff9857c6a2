import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { isShownAsMembersOnly, setMembersOnly } from './service.ts';

export const resolvers = {
  About: {
    membersOnly: (_, __, context) => isShownAsMembersOnly(context),
  },

  Mutation: {
    setMembersOnly: (_, { enabled }, context) => setMembersOnly(context, enabled).then(() => ({ userErrors: [] })),
  },
} satisfies Resolvers;
