import { toPayload, type Payload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { changeHandle } from './service/change.ts';
import { forgetHandle } from './service/forget.ts';
import { listHandleChanges } from './service/history.ts';
import { getHandleStatus, setHandleChanges } from './service/status.ts';
import { handleChangesAllowed } from './setting.ts';
import { loadUserAt } from '../../model/read-your-writes.ts';
import type { RenameResult } from './rename.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    ChangeHandlePayload: Payload & Partial<Extract<RenameResult, { ok: true }>>;
  }
}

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

  ChangeHandlePayload: {
    user: ({ userId, position }, _, context) => userId && loadUserAt(context, userId, position),
    displacedHandle: ({ displaced }) => displaced?.handle,
  },

  About: {
    handleChanges: (_, __, { services }) => services.settings.current(handleChangesAllowed),
  },

  ModeratedPerson: {
    handleChanges: ({ id }, _, context) => listHandleChanges(context, id),
  },
} satisfies Resolvers;
