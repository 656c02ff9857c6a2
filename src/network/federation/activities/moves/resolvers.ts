import type { Resolvers } from '../../../model/graphql/resolvers.ts';
import { toPayload, type Payload } from '../../../model/graphql/payload.ts';
import { addAlias, cancelMove, listAliases, moveAccount, removeAlias } from './service.ts';

declare module '../../../model/graphql/sources.ts' {
  interface Sources {
    MovePayload: Payload;
  }
}

export const resolvers = {
  Query: {
    accountAliases: (_, args, context) => listAliases(context, args),
  },

  Mutation: {
    addAccountAlias: (_, { input }, context) => toPayload(addAlias(context, input)),
    removeAccountAlias: (_, { input }, context) => toPayload(removeAlias(context, input)),
    moveAccount: (_, { input }, context) => toPayload(moveAccount(context, input)),
    cancelAccountMove: (_, { input }, context) => toPayload(cancelMove(context, input)),
  },

  User: {
    movedTo: ({ movedTo }, _, { loaders }) => (movedTo ? loaders.users.load(movedTo) : null),
  },
} satisfies Resolvers;
