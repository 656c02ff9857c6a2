import { toPayload, type Payload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import type { ConversationId } from '../direct-messages/events.ts';
import { loadConversation, loadMembers } from '../direct-messages/service/conversations.ts';
import type { ChangeRow } from './change.ts';
import type { GroupRow } from './group-sql.ts';
import { addGroupMembers, allowGroupRejoin, leaveGroup, renameGroup, isGroupOwner, removeGroupMember } from './service.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    ConversationGroup: GroupRow;
    GroupChange: ChangeRow & { readonly kind: keyof typeof kinds };
    GroupRemoval: ChangeRow;
    GroupPayload: Payload & { readonly conversationId?: ConversationId };
  }
}

const kinds = { add: 'ADD', rename: 'RENAME', leave: 'LEAVE' } as const;

export const resolvers = {
  Mutation: {
    renameGroup: (_, { input }, context) => toPayload(renameGroup(context, input)),
    addGroupMembers: (_, { input }, context) => toPayload(addGroupMembers(context, input)),
    removeGroupMember: (_, { input }, context) => toPayload(removeGroupMember(context, input)),
    leaveGroup: (_, { input }, context) => toPayload(leaveGroup(context, input)),
    allowGroupRejoin: (_, args, context) => toPayload(allowGroupRejoin(context, args), []),
  },

  Conversation: {
    viewerOwnsGroup: (conversation, _, context) => isGroupOwner(context, conversation),
  },

  // A removal has a field of its own, because it names a member.
  Message: {
    change: ({ change }) => (change && change.kind !== 'remove' ? { ...change, kind: change.kind } : null),
    removal: ({ change }) => (change?.kind === 'remove' ? change : null),
  },

  GroupRemoval: {
    member: ({ subjects }, _, { loaders }) => loaders.users.load(subjects[0]!.id),
  },

  ConversationGroup: {
    name: ({ name }) => name?.text,
    nameMessageId: ({ name }) => name?.messageId,
    namedBy: ({ name }, _, { loaders }) => name && loaders.users.load(name.authorId),
    viewerHasLeft: ({ hasLeft }) => hasLeft,
    viewerWasRemoved: ({ wasRemoved }) => wasRemoved,
    viewerAllowsRejoin: ({ allowsRejoin }) => allowsRejoin,
  },

  GroupChange: {
    kind: ({ kind }) => kinds[kind],
    async added({ subjects }, _, context) {
      const ids = subjects.map(({ id }) => id);
      return (await loadMembers(context, ids)).available;
    },
    unavailableCount: ({ subjects }) => subjects.filter(({ handle }) => handle === null).length,
  },

  GroupPayload: {
    conversation: ({ conversationId }, _, context) => conversationId && loadConversation(context, conversationId),
  },
} satisfies Resolvers;
