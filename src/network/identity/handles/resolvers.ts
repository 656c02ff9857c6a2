import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { changeHandle } from './service/change.ts';
import { forgetHandle } from './service/forget.ts';
import { listHandleChanges } from './service/history.ts';
import { getHandleStatus, setHandleChanges } from './service/status.ts';
import { handleChangesAllowed } from './setting.ts';

export const resolvers = {
  Query: {
    handleStatus: (_, args, context) => getHandleStatus(context, args),
  },

  Mutation: {
    changeHandle: (_, { input }, context) => toPayload(changeHandle(context, input)),
    forgetHandle: (_, { input }, context) => toPayload(forgetHandle(context, input)),
    async setHandleChanges(_, { allowed }, context) {
      await setHandleChanges(context, allowed);
      return { about: await context.services.about.read(), userErrors: [] };
    },
  },

  About: {
    handleChanges: (_, __, { services }) => services.settings.current(handleChangesAllowed),
  },

  ModeratedPerson: {
    handleChanges: ({ id }, _, context) => listHandleChanges(context, id),
  },
} satisfies Resolvers;
