import { hash } from 'node:crypto';
import { accept, parseString, reject, storableText, type EventHandlers, type CommandDefinition } from '../../../actors/decider.ts';
import { parseUserId, type UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import type { FollowState } from '../../graph/follows/commands.ts';
import {
  defaultReplyPolicy,
  parseListId,
  parseReplyPolicy,
  type ListId,
  type ReplyPolicy,
  type WithMember,
  type WithReplyPolicy,
  type WithTitle,
} from './events.ts';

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
type ListCommandDefinition<Command extends { readonly type: string }> = CommandDefinition<
  Command,
  ListsState & FollowState & { readonly userId: UserId },
  (typeof rejections)[number]
>;

/** The sender proposes `listId`. A retry returns the id of the original list. */
const createList: ListCommandDefinition<WithTitle<'CreateList'> & { readonly replyPolicy?: ReplyPolicy }> = {
  type: 'CreateList',
  format: 6,
  parse(body) {
    const list = parseTitled('CreateList', body);
    if (body['replyPolicy'] === undefined) return list;
    const replyPolicy = parseReplyPolicy(body['replyPolicy']);
    return list && replyPolicy && { ...list, replyPolicy };
  },
  fingerprintFields: ({ title, replyPolicy = defaultReplyPolicy }) => (replyPolicy === defaultReplyPolicy ? [title] : [title, replyPolicy]),
  conflictKey: () => undefined,
  decide({ listId, title, replyPolicy = defaultReplyPolicy }, state) {
    if (state.lists?.[listId]) return accept();
    if (Object.keys(state.lists ?? {}).length >= limits.listsMax) return reject('too-many-lists');
    const created = { type: 'ListCreated', listId, title } as const;
    return replyPolicy === defaultReplyPolicy ? accept(created) : accept(created, { type: 'ListReplyPolicyChanged', listId, replyPolicy });
  },
  replyFields: ({ listId }, recorded) => ({ listId: recorded.find((event) => event.type === 'ListCreated')?.listId ?? listId }),
};

const renameList: ListCommandDefinition<WithTitle<'RenameList'>> = {
  type: 'RenameList',
  format: 6,
  parse: (body) => parseTitled('RenameList', body),
  fingerprintFields: ({ listId, title }) => [listId, title],
  conflictKey: () => undefined,
  decide({ listId, title }, state) {
    const list = state.lists?.[listId];
    if (list === undefined) return reject('list-not-found');
    return list.titleHash === hashTitle(title) ? accept() : accept({ type: 'ListRenamed', listId, title });
  },
};

const setReplyPolicy: ListCommandDefinition<WithReplyPolicy<'SetListReplyPolicy'>> = {
  type: 'SetListReplyPolicy',
  format: 7,
  parse(body) {
    const [listId, replyPolicy] = [parseString(body['listId'], parseListId), parseReplyPolicy(body['replyPolicy'])];
    return listId && replyPolicy && { type: 'SetListReplyPolicy', listId, replyPolicy };
  },
  fingerprintFields: ({ listId, replyPolicy }) => [listId, replyPolicy],
  conflictKey: () => undefined,
  decide({ listId, replyPolicy }, state) {
    const list = state.lists?.[listId];
    if (list === undefined) return reject('list-not-found');
    return (list.replyPolicy ?? defaultReplyPolicy) === replyPolicy
      ? accept()
      : accept({ type: 'ListReplyPolicyChanged', listId, replyPolicy });
  },
};

const deleteList: ListCommandDefinition<{ readonly type: 'DeleteList'; readonly listId: ListId }> = {
  type: 'DeleteList',
  format: 6,
  parse(body) {
    const listId = parseString(body['listId'], parseListId);
    return listId && { type: 'DeleteList', listId };
  },
  fingerprintFields: ({ listId }) => [listId],
  conflictKey: () => undefined,
  decide: ({ listId }, state) => (state.lists?.[listId] ? accept({ type: 'ListDeleted', listId }) : reject('list-not-found')),
};

const addToList = defineMemberCommand('AddToList', ({ listId, memberId }, state) => {
  const members = state.lists?.[listId]?.members;
  if (members === undefined) return reject('list-not-found');
  if (memberId !== state.userId && !state.followees?.has(memberId)) return reject('member-not-followed');
  if (members.includes(memberId)) return accept();
  return members.length < limits.listMembersMax ? accept({ type: 'ListMemberAdded', listId, memberId }) : reject('too-many-list-members');
});

const removeFromList = defineMemberCommand('RemoveFromList', ({ listId, memberId }, state) => {
  const members = state.lists?.[listId]?.members;
  if (members === undefined) return reject('list-not-found');
  return members.includes(memberId) ? accept({ type: 'ListMemberRemoved', listId, memberId }) : accept();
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

function parseTitled<const Type extends string>(type: Type, body: Readonly<Record<string, unknown>>): WithTitle<Type> | undefined {
  const [listId, title] = [parseString(body['listId'], parseListId), parseString(body['title'], storableText)];
  return listId && title ? { type, listId, title } : undefined;
}

function defineMemberCommand<const Type extends string>(
  type: Type,
  decide: ListCommandDefinition<WithMember<Type>>['decide'],
): ListCommandDefinition<WithMember<Type>> {
  return {
    type,
    format: 6,
    parse(body) {
      const [listId, memberId] = [parseString(body['listId'], parseListId), parseString(body['memberId'], parseUserId)];
      return listId && memberId && { type, listId, memberId };
    },
    fingerprintFields: ({ listId, memberId }) => [listId, memberId],
    conflictKey: () => undefined,
    decide,
  };
}
