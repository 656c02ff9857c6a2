import { hash } from 'node:crypto';
import { accept, defineCommand, reject, type ActorState, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import type { UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import type { FollowState } from '../../graph/follows/commands.ts';
import { defaultReplyPolicy, parseListId, replyPolicies, type ReplyPolicy } from './events.ts';

interface ListsState {
  lists: Record<string, ListState> | null;
}

interface ListState {
  /** Titles are hashed, so that actor state and snapshots contain no user text. */
  titleHash: string;
  members: UserId[];
  /** Absent until it is changed. */
  replyPolicy?: ReplyPolicy;
}

const rejections = ['list-not-found', 'too-many-lists', 'too-many-list-members', 'member-not-followed'] as const;

/** The sender proposes `listId`. A retry returns the id of the original list. */
const createList = defineCommand('CreateList', {
  format: 6,
  fields: { listId: field.id(parseListId), title: field.nonEmptyText, replyPolicy: field.oneOf(replyPolicies).optional() },
  fingerprint: ({ title, replyPolicy = defaultReplyPolicy }) => (replyPolicy === defaultReplyPolicy ? [title] : [title, replyPolicy]),
  decide({ listId, title, replyPolicy = defaultReplyPolicy }, state: ListsState) {
    if (state.lists?.[listId]) return accept();
    if (Object.keys(state.lists ?? {}).length >= limits.listsMax) return reject('too-many-lists');
    const created = { type: 'ListCreated', listId, title } as const;
    return replyPolicy === defaultReplyPolicy ? accept(created) : accept(created, { type: 'ListReplyPolicyChanged', listId, replyPolicy });
  },
  replyFields: ({ listId }, recorded) => ({ listId: recorded.find((event) => event.type === 'ListCreated')?.listId ?? listId }),
});

const renameList = defineCommand('RenameList', {
  format: 6,
  fields: { listId: field.id(parseListId), title: field.nonEmptyText },
  fingerprint: ['listId', 'title'],
  decide({ listId, title }, state: ListsState) {
    const list = state.lists?.[listId];
    if (list === undefined) return reject('list-not-found');
    return list.titleHash === hashTitle(title) ? accept() : accept({ type: 'ListRenamed', listId, title });
  },
});

const setReplyPolicy = defineCommand('SetListReplyPolicy', {
  format: 7,
  fields: { listId: field.id(parseListId), replyPolicy: field.oneOf(replyPolicies) },
  fingerprint: ['listId', 'replyPolicy'],
  decide({ listId, replyPolicy }, state: ListsState) {
    const list = state.lists?.[listId];
    if (list === undefined) return reject('list-not-found');
    return (list.replyPolicy ?? defaultReplyPolicy) === replyPolicy
      ? accept()
      : accept({ type: 'ListReplyPolicyChanged', listId, replyPolicy });
  },
});

const deleteList = defineCommand('DeleteList', {
  format: 6,
  fields: { listId: field.id(parseListId) },
  fingerprint: ['listId'],
  decide: ({ listId }, state: ListsState) => (state.lists?.[listId] ? accept({ type: 'ListDeleted', listId }) : reject('list-not-found')),
});

const addToList = defineCommand('AddToList', {
  format: 6,
  fields: { listId: field.id(parseListId), memberId: field.userId },
  fingerprint: ['listId', 'memberId'],
  decide({ listId, memberId }, state: ListsState & FollowState & ActorState) {
    const members = state.lists?.[listId]?.members;
    if (members === undefined) return reject('list-not-found');
    if (memberId !== state.userId && !state.followees?.has(memberId)) return reject('member-not-followed');
    if (members.includes(memberId)) return accept();
    return members.length < limits.listMembersMax ? accept({ type: 'ListMemberAdded', listId, memberId }) : reject('too-many-list-members');
  },
});

const removeFromList = defineCommand('RemoveFromList', {
  format: 6,
  fields: { listId: field.id(parseListId), memberId: field.userId },
  fingerprint: ['listId', 'memberId'],
  decide({ listId, memberId }, state: ListsState) {
    const members = state.lists?.[listId]?.members;
    if (members === undefined) return reject('list-not-found');
    return members.includes(memberId) ? accept({ type: 'ListMemberRemoved', listId, memberId }) : accept();
  },
});

const handlers: EventHandlers<ListsState> = {
  ListCreated: (state, { listId, title }) => ((state.lists ??= {})[listId] = { titleHash: hashTitle(title), members: [] }),
  ListRenamed: (state, { listId, title }) => (state.lists![listId]!.titleHash = hashTitle(title)),
  ListReplyPolicyChanged: (state, { listId, replyPolicy }) => (state.lists![listId]!.replyPolicy = replyPolicy),
  ListDeleted: (state, { listId }) => delete state.lists![listId],
  ListMemberAdded: (state, { listId, memberId }) => state.lists![listId]!.members.push(memberId),
  ListMemberRemoved: (state, { listId, memberId }) => removeMember(memberId, [state.lists![listId]!]),
  UserUnfollowed: (state, { followeeId }) => removeMember(followeeId, Object.values(state.lists ?? {})),
  UserBlocked: (state, { blockedId }) => removeMember(blockedId, Object.values(state.lists ?? {})),
};

export const listCommands = {
  initial: { lists: null } as ListsState,
  rejections,
  commands: [createList, renameList, setReplyPolicy, deleteList, addToList, removeFromList],
  handlers,
} as const;

function removeMember(memberId: UserId, from: readonly ListState[]): void {
  for (const list of from) list.members = list.members.filter((id) => id !== memberId);
}

function hashTitle(title: string): string {
  return hash('sha256', title, 'base64url').slice(0, 16);
}
