import { readModelTable } from '../../model/declarations/table.ts';
import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';
import { defaultReplyPolicy } from './events.ts';

const lists = readModelTable({
  name: 'lists',
  columns: {
    owner_id: 'uuid not null',
    id: 'uuid not null',
    place: 'bigint not null',
    title: 'text not null',
    reply_policy: 'text not null',
  },
  key: ['owner_id', 'id'],
  addedBy: { ListCreated: ({ listId, title }, { user }) => ({ owner_id: user, id: listId, title, reply_policy: defaultReplyPolicy }) },
  changedBy: {
    ListRenamed: ({ listId, title }, { user }) => ({ owner_id: user, id: listId, title }),
    ListReplyPolicyChanged: ({ listId, replyPolicy }, { user }) => ({ owner_id: user, id: listId, reply_policy: replyPolicy }),
  },
  removedBy: {
    ListDeleted: ({ listId }, { user }) => ({ owner_id: user, id: listId }),
  },
  onAccountDeletion: { deleteBy: ['owner_id'] },
});

/** If a member removes the owner as a follower, the row remains, matching the owner's actor state. `membersOf` filters it out. */
const listMembers = readModelTable({
  name: 'list_members',
  columns: { owner_id: 'uuid not null', list_id: 'uuid not null', member_id: 'uuid not null', place: 'bigint not null' },
  key: ['owner_id', 'list_id', 'member_id'],
  indexes: { list_members_by_member: '(member_id, owner_id)', list_members_by_place: '(owner_id, list_id, place)' },
  addedBy: { ListMemberAdded: ({ listId, memberId }, { user }) => ({ owner_id: user, list_id: listId, member_id: memberId }) },
  unless: wasDeleted('new.member_id'),
  removedBy: {
    ListMemberRemoved: ({ listId, memberId }, { user }) => ({ owner_id: user, list_id: listId, member_id: memberId }),
    ListDeleted: ({ listId }, { user }) => ({ owner_id: user, list_id: listId }),
    UserUnfollowed: ({ followeeId }, { user }) => ({ owner_id: user, member_id: followeeId }),
    UserBlocked: ({ blockedId }, { user }) => ({ owner_id: user, member_id: blockedId }),
  },
  onAccountDeletion: { deleteBy: ['owner_id', 'member_id'] },
});

export const listTables = [lists, listMembers];
