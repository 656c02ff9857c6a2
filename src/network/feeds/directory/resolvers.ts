import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { listDirectory } from './service/directory.ts';
import { searchMembers } from './service/members.ts';
import { getVisibleRole, listVisibleStaff } from './service/staff.ts';

export const resolvers = {
  Query: {
    directory: (_, args, context) => listDirectory(context, args),
    staff: (_, __, context) => listVisibleStaff(context),
  },

  User: {
    staffRole: ({ id }, _, context) => getVisibleRole(context, id),
  },

  Moderation: {
    members: (_, args, context) => searchMembers(context, args),
  },
} satisfies Resolvers;
