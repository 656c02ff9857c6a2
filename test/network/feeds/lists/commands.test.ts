import { describe, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { parseUserId } from '../../../../src/events/ids.ts';
import { parseListId } from '../../../../src/network/feeds/lists/events.ts';
import { ann, annRegistered, bob, given } from '../../../support/given.ts';

const listIdOf = (n: number) => parseListId(`01890000-0000-7000-8000-${String(n).padStart(12, '0')}`)!;
const userIdOf = (n: number) => parseUserId(`0c0c0c0c-0000-5000-8000-${String(n).padStart(12, '0')}`)!;
const listId = listIdOf(0);

const create = { type: 'CreateList', listId, title: 'Friends' } as const;
const rename = { type: 'RenameList', listId, title: 'Family' } as const;
const hideReplies = { type: 'SetListReplyPolicy', listId, replyPolicy: 'none' } as const;
const deleteList = { type: 'DeleteList', listId } as const;
const add = { type: 'AddToList', listId, memberId: bob } as const;
const remove = { type: 'RemoveFromList', listId, memberId: bob } as const;

const created = { ...create, type: 'ListCreated' } as const;
const renamed = { ...rename, type: 'ListRenamed' } as const;
const repliesHidden = { ...hideReplies, type: 'ListReplyPolicyChanged' } as const;
const deleted = { ...deleteList, type: 'ListDeleted' } as const;
const added = { ...add, type: 'ListMemberAdded' } as const;
const removed = { ...remove, type: 'ListMemberRemoved' } as const;
const followed = { type: 'UserFollowed', followeeId: bob } as const;

describe('CreateList', () => {
  test('creates the list once', () => {
    given(annRegistered).when(create).isAcceptedWith(created);
    given(annRegistered, created).when(create).isAcceptedWithNothingToRecord();
  });

  test('records the reply policy unless it is the default', () => {
    given(annRegistered)
      .when({ ...create, replyPolicy: 'none' })
      .isAcceptedWith(created, repliesHidden);
    given(annRegistered)
      .when({ ...create, replyPolicy: 'list' })
      .isAcceptedWith(created);
  });

  test('limits the number of lists', () => {
    const others = Array.from({ length: limits.listsMax }, (_, n) => ({ ...created, listId: listIdOf(n + 1) }));
    given(annRegistered, ...others.slice(1))
      .when(create)
      .isAcceptedWith(created);
    given(annRegistered, ...others)
      .when(create)
      .isRejectedWith('too-many-lists');
  });
});

describe('RenameList', () => {
  test('changes the title', () => {
    given(annRegistered, created).when(rename).isAcceptedWith(renamed);
  });

  test('records nothing if the title stays the same', () => {
    given(annRegistered, created)
      .when({ ...rename, title: created.title })
      .isAcceptedWithNothingToRecord();
    given(annRegistered, created, renamed).when(rename).isAcceptedWithNothingToRecord();
  });
});

describe('SetListReplyPolicy', () => {
  test('changes the policy', () => {
    given(annRegistered, created).when(hideReplies).isAcceptedWith(repliesHidden);
  });

  test('records nothing if the policy stays the same', () => {
    given(annRegistered, created)
      .when({ ...hideReplies, replyPolicy: 'list' })
      .isAcceptedWithNothingToRecord();
    given(annRegistered, created, repliesHidden).when(hideReplies).isAcceptedWithNothingToRecord();
  });
});

describe('DeleteList', () => {
  test('deletes the list', () => {
    given(annRegistered, created).when(deleteList).isAcceptedWith(deleted);
  });
});

describe('AddToList', () => {
  test('adds a followed user once', () => {
    given(annRegistered, created, followed).when(add).isAcceptedWith(added);
    given(annRegistered, created, followed, added).when(add).isAcceptedWithNothingToRecord();
  });

  test('lets owners add themselves', () => {
    given(annRegistered, created)
      .when({ ...add, memberId: ann })
      .isAcceptedWith({ ...added, memberId: ann });
  });

  test('is rejected for a user whom the owner does not follow', () => {
    given(annRegistered, created).when(add).isRejectedWith('member-not-followed');
  });

  test('limits the number of members', () => {
    const others = Array.from({ length: limits.listMembersMax - 1 }, (_, n) => ({ ...added, memberId: userIdOf(n) }));
    given(annRegistered, created, followed, ...others)
      .when(add)
      .isAcceptedWith(added);
    const atLimit = given(annRegistered, created, followed, ...others, added);
    atLimit.when({ ...add, memberId: ann }).isRejectedWith('too-many-list-members');
    atLimit.when(add).isAcceptedWithNothingToRecord();
  });
});

describe('RemoveFromList', () => {
  test('removes a member once', () => {
    given(annRegistered, created, followed, added).when(remove).isAcceptedWith(removed);
    given(annRegistered, created, followed, added, removed).when(remove).isAcceptedWithNothingToRecord();
  });

  test.each([
    { type: 'UserUnfollowed', followeeId: bob },
    { type: 'UserBlocked', blockedId: bob },
  ] as const)('records nothing after $type, which removes the member from every list', (event) => {
    const second = { listId: listIdOf(1) };
    const owner = given(annRegistered, followed, created, added, { ...created, ...second }, { ...added, ...second }, event);
    owner.when(remove).isAcceptedWithNothingToRecord();
    owner.when({ ...remove, ...second }).isAcceptedWithNothingToRecord();
  });
});

test.each([rename, hideReplies, deleteList, add, remove])('$type is rejected for an unknown or deleted list', (command) => {
  given(annRegistered).when(command).isRejectedWith('list-not-found');
  given(annRegistered, created, deleted).when(command).isRejectedWith('list-not-found');
});
