import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { setMembersOnly } from './service.ts';

export const resolvers = {
  About: {
    membersOnly: (_, __, { services }) => services.membersOnly.isOn,
  },

  Mutation: {
    setMembersOnly: (_, { enabled }, context) => setMembersOnly(context, enabled).then(() => ({ userErrors: [] })),
  },
} satisfies Resolvers;
