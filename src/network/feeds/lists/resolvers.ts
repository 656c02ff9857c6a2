import { Edge, toConnection, pageRange } from '../../../gateway/connections.ts';
import { selectsCounts } from '../../model/graphql/selects-fields.ts';
import { fromEnum, toEnum } from '../../model/graphql/enums.ts';
import { toPayload, type Payload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import type { ListId } from './events.ts';
import type { ListRow } from './queries.ts';
import { addToList, createList, deleteList, removeFromList, renameList, setListReplyPolicy } from './service/manage.ts';
import { countMembers, getList, getListTimeline, getLists, listMembers, watchListTimeline } from './service/read.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    List: ListRow;
    ListPayload: Payload & { readonly listId?: ListId };
  }
}

export const resolvers = {
  Query: {
    lists: (_, args, context) => getLists(context, args),
    list: (_, { id, atLeast }, context) => getList(context, id, atLeast),
    listTimeline: (_, args, context, info) => getListTimeline(context, args, { counts: selectsCounts(info) }),
  },

  Mutation: {
    createList: (_, { input }, context) =>
      toPayload(createList(context, { ...input, replyPolicy: input.replyPolicy ? fromEnum(input.replyPolicy) : undefined })),
    renameList: (_, { input }, context) => toPayload(renameList(context, input)),
    setListReplyPolicy: (_, { input }, context) =>
      toPayload(setListReplyPolicy(context, { ...input, replyPolicy: fromEnum(input.replyPolicy) })),
    deleteList: (_, { input }, context) => toPayload(deleteList(context, input)),
    addToList: (_, { input }, context) => toPayload(addToList(context, input)),
    removeFromList: (_, { input }, context) => toPayload(removeFromList(context, input)),
  },

  Subscription: {
    listTimeline: (_, args, context, info) => watchListTimeline(context, args, selectsCounts(info)),
  },

  List: {
    replyPolicy: ({ replyPolicy }) => toEnum(replyPolicy),
    memberCount: (list, _, context) => countMembers(context, list),
    async members(list, args, context) {
      const [kind, { logId }] = [`members/${list.id}`, context.services];
      const page = await listMembers(context, list, pageRange(args, kind, logId));
      return toConnection(page, logId, ({ position, user }) => new Edge(kind, position, user.id, user));
    },
  },

  ListPayload: {
    list: ({ listId, position }, _, context) => (listId ? getList(context, listId, position) : null),
  },
} satisfies Resolvers;
