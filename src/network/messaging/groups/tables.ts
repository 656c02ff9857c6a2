import { readModelTable } from '../../model/declarations/table.ts';
import { conversationIdOf, conversationOf } from '../direct-messages/events.ts';
import { subjectsOf } from './change.ts';

// Each member writes to their own stream, so no actor sees a whole group. The order of the log settles concurrent commands:
//
// - A message lists its recipients, so it never reaches someone who was added while it was on its way.
// - Leaving and being removed always take effect, and later messages are not delivered to that user even if they list them.
// - An addition claims the group's next revision, and only the first claim counts. The one that counts was therefore checked against all
//   earlier additions, so it cannot exceed the size limit, or bring back someone who has joined and left in the meantime.

const onAccountDeletion = { keepBecause: 'the membership of other users depends on it, and it contains only ids' };

/** SQL condition: the message is an addition whose revision had already been claimed. It has no effect, and nobody sees it. */
export const isVoid = (schema: string, messageId: string): string => `exists (
  select from ${schema}.group_changes lost join ${schema}.group_changes won using (conversation, revision)
  where lost.id = ${messageId} and won.place < lost.place)`;

/** SQL condition: at the given log position, the user had left the group and had not been added again. The line that removes them does not count. */
export const hadLeft = (schema: string, conversation: string, user: string, place: string): string => `((
  select step.is_member or step.place = ${place} from ${schema}.group_members step
  where (step.conversation, step.user_id) = (${conversation}, ${user}) and step.place <= ${place} order by step.place desc limit 1) is false)`;

/** The conversations that began with at least three members, who are their founders. Groups with the same founders share an `origin`. */
const groups = readModelTable({
  name: 'conversation_groups',
  columns: { id: 'uuid not null', place: 'bigint not null', origin: 'uuid not null', founders: 'text[] not null' },
  key: ['id'],
  indexes: { conversation_groups_by_origin: '(origin, place)' },
  addedBy: {
    MessageSent(message, { user }) {
      const members = [user, ...message.to];
      return members.length > 2
        ? { id: conversationOf(message, user), origin: conversationIdOf(members), founders: members.join(' ') }
        : [];
    },
  },
  onAccountDeletion,
});

/** The messages that are changes, including deleted and void ones. */
const groupChanges = readModelTable({
  name: 'group_changes',
  columns: { id: 'uuid not null', place: 'bigint not null', conversation: 'uuid not null', kind: 'text not null', revision: 'integer' },
  key: ['id'],
  indexes: {
    group_additions: '(conversation, revision) where revision is not null',
    group_renames: "(conversation, place) where kind = 'rename'",
  },
  addedBy: {
    MessageSent(message, { user }) {
      const { messageId: id, change } = message;
      if (change === undefined) return [];
      return {
        id,
        conversation: conversationOf(message, user),
        kind: change.kind,
        revision: change.kind === 'add' ? change.revision : null,
      };
    },
  },
  onAccountDeletion,
});

/** One row each time a user is added, leaves or is removed. Founders have no row until they leave. */
const groupMembers = readModelTable({
  name: 'group_members',
  columns: {
    conversation: 'uuid not null',
    user_id: 'uuid not null',
    place: 'bigint not null',
    is_member: 'boolean not null',
    message_id: 'uuid not null',
  },
  key: ['conversation', 'user_id', 'place'],
  addedBy: {
    MessageSent(message, { user }) {
      const { messageId, change } = message;
      if (change === undefined || change.kind === 'rename') return [];
      const row = { conversation: conversationOf(message, user), message_id: messageId, is_member: change.kind === 'add' };
      return (change.kind === 'leave' ? [user] : subjectsOf(change)).map((id) => ({ ...row, user_id: id }));
    },
  },
  unless: isVoid('schema', 'new.message_id'),
  onAccountDeletion,
});

const rejoinPermissions = readModelTable({
  name: 'rejoin_permissions',
  columns: { user_id: 'uuid not null', conversation: 'uuid not null', place: 'bigint not null' },
  key: ['user_id', 'conversation'],
  addedBy: { GroupRejoinAllowed: ({ conversationId }, { user }) => ({ user_id: user, conversation: conversationId }) },
  removedBy: {
    GroupRejoinForbidden: ({ conversationId }, { user }) => ({ user_id: user, conversation: conversationId }),
    MessageSent(message, { user }) {
      const { change } = message;
      if (change?.kind !== 'leave' && change?.kind !== 'remove') return [];
      return { user_id: change.kind === 'remove' ? change.userId : user, conversation: conversationOf(message, user) };
    },
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

export const groupTables = [groups, groupChanges, groupMembers, rejoinPermissions];
