import { hash } from 'node:crypto';
import { accept, parsed, reject, storableText } from '../../actors/decider.ts';
import type { Changes, CommandEntry } from '../../actors/decider.ts';
import { parseUserId } from '../../events/ids.ts';
import type { UserId } from '../../events/ids.ts';
import { limits } from '../../limits.ts';
import type { FollowState } from '../follows/commands.ts';
import { parseListId } from './events.ts';
import type { ListId, WithMember, WithTitle } from './events.ts';

interface ListsState {
  lists: Record<string, KeptList> | null;
}

interface KeptList {
  /** Actors and their snapshots hold no text. */
  titleHash: string;
  members: UserId[];
}

const rejections = ['list-not-found', 'too-many-lists', 'too-many-list-members', 'member-not-followed'] as const;
type Entry<Command extends { readonly type: string }> = CommandEntry<
  Command,
  ListsState & FollowState & { readonly userId: UserId },
  (typeof rejections)[number]
>;

/** `listId` is proposed by the sender; when the command is a repeated one, the answer names the list of the first time. */
const createList: Entry<WithTitle<'CreateList'>> = {
  ...withTitle('CreateList', ({ listId, title }, state) => {
    if (state.lists?.[listId]) return accept();
    if (Object.keys(state.lists ?? {}).length >= limits.listsMax) return reject('too-many-lists');
    return accept({ type: 'ListCreated', listId, title });
  }),
  wish: ({ title }) => [title],
  made: ({ listId }, recorded) => ({ listId: recorded.find((event) => event.type === 'ListCreated')?.listId ?? listId }),
};

const renameList = withTitle('RenameList', ({ listId, title }, state) => {
  const list = state.lists?.[listId];
  if (list === undefined) return reject('list-not-found');
  return list.titleHash === hashOf(title) ? accept() : accept({ type: 'ListRenamed', listId, title });
});

const deleteList: Entry<{ readonly type: 'DeleteList'; readonly listId: ListId }> = {
  type: 'DeleteList',
  format: 6,
  parse(body) {
    const listId = parsed(body['listId'], parseListId);
    return listId && { type: 'DeleteList', listId };
  },
  wish: ({ listId }) => [listId],
  topic: () => undefined,
  decide: ({ listId }, state) => (state.lists?.[listId] ? accept({ type: 'ListDeleted', listId }) : reject('list-not-found')),
};

const addToList = withMember('AddToList', ({ listId, memberId }, state) => {
  const members = state.lists?.[listId]?.members;
  if (members === undefined) return reject('list-not-found');
  if (memberId !== state.userId && !state.followees?.has(memberId)) return reject('member-not-followed');
  if (members.includes(memberId)) return accept();
  return members.length < limits.listMembersMax ? accept({ type: 'ListMemberAdded', listId, memberId }) : reject('too-many-list-members');
});

const removeFromList = withMember('RemoveFromList', ({ listId, memberId }, state) => {
  const members = state.lists?.[listId]?.members;
  if (members === undefined) return reject('list-not-found');
  return members.includes(memberId) ? accept({ type: 'ListMemberRemoved', listId, memberId }) : accept();
});

const changes: Changes<ListsState> = {
  ListCreated: (state, { listId, title }) => ((state.lists ??= {})[listId] = { titleHash: hashOf(title), members: [] }),
  ListRenamed: (state, { listId, title }) => (state.lists![listId]!.titleHash = hashOf(title)),
  ListDeleted: (state, { listId }) => delete state.lists![listId],
  ListMemberAdded: (state, { listId, memberId }) => state.lists![listId]!.members.push(memberId),
  ListMemberRemoved: (state, { listId, memberId }) => takeOut(memberId, [state.lists![listId]!]),
  UserUnfollowed: (state, { followeeId }) => takeOut(followeeId, Object.values(state.lists ?? {})),
  UserBlocked: (state, { blockedId }) => takeOut(blockedId, Object.values(state.lists ?? {})),
};

export const lists = {
  initial: { lists: null } as ListsState,
  rejections,
  commands: [createList, renameList, deleteList, addToList, removeFromList],
  changes,
} as const;

function takeOut(memberId: UserId, from: readonly KeptList[]): void {
  for (const list of from) list.members = list.members.filter((id) => id !== memberId);
}

function hashOf(title: string): string {
  return hash('sha256', title, 'base64url').slice(0, 16);
}

function withTitle<const Type extends string>(type: Type, decide: Entry<WithTitle<Type>>['decide']): Entry<WithTitle<Type>> {
  return {
    type,
    format: 6,
    parse(body) {
      const [listId, title] = [parsed(body['listId'], parseListId), parsed(body['title'], storableText)];
      return listId && title ? { type, listId, title } : undefined;
    },
    wish: ({ listId, title }) => [listId, title],
    topic: () => undefined,
    decide,
  };
}

function withMember<const Type extends string>(type: Type, decide: Entry<WithMember<Type>>['decide']): Entry<WithMember<Type>> {
  return {
    type,
    format: 6,
    parse(body) {
      const [listId, memberId] = [parsed(body['listId'], parseListId), parsed(body['memberId'], parseUserId)];
      return listId && memberId && { type, listId, memberId };
    },
    wish: ({ listId, memberId }) => [listId, memberId],
    topic: () => undefined,
    decide,
  };
}
