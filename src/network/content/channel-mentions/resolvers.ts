import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { getRolesOf, type UserRole } from './service.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    ChannelUserRole: UserRole;
  }
}

export const resolvers = {
  Channel: {
    rolesOf: (channel, { users }, context) => getRolesOf(context, channel, users),
  },
} satisfies Resolvers;
