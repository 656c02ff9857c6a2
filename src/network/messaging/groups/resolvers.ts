import { toPayload, type Payload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import type { ConversationId } from '../direct-messages/events.ts';
import { loadConversation, loadMembers } from '../direct-messages/service/conversations.ts';
import type { ChangeRow } from './change.ts';
import type { GroupRow } from './group-sql.ts';
import { addGroupMembers, allowGroupRejoin, leaveGroup, renameGroup } from './service.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    ConversationGroup: GroupRow;
    GroupChange: ChangeRow;
    GroupPayload: Payload & { readonly conversationId?: ConversationId };
  }
}

const kinds = { add: 'ADD', rename: 'RENAME', leave: 'LEAVE' } as const;

export const resolvers = {
  Mutation: {
    renameGroup: (_, { input }, context) => toPayload(renameGroup(context, input)),
    addGroupMembers: (_, { input }, context) => toPayload(addGroupMembers(context, input)),
    leaveGroup: (_, { input }, context) => toPayload(leaveGroup(context, input)),
    allowGroupRejoin: (_, args, context) => toPayload(allowGroupRejoin(context, args), []),
  },

  ConversationGroup: {
    name: ({ name }) => name?.text,
    nameMessageId: ({ name }) => name?.messageId,
    namedBy: ({ name }, _, { loaders }) => name && loaders.users.load(name.authorId),
    viewerHasLeft: ({ hasLeft }) => hasLeft,
    viewerAllowsRejoin: ({ allowsRejoin }) => allowsRejoin,
  },

  GroupChange: {
    kind: ({ kind }) => kinds[kind],
    async added({ added }, _, context) {
      const ids = added.map(({ id }) => id);
      return (await loadMembers(context, ids)).available;
    },
    unavailableCount: ({ added }) => added.filter(({ handle }) => handle === null).length,
  },

  GroupPayload: {
    conversation: ({ conversationId }, _, context) => conversationId && loadConversation(context, conversationId),
  },
} satisfies Resolvers;
