import { test } from 'vitest';
import type { PostId } from '../../../../src/network/model/values/post-id.ts';
import { annRegistered, bob, given } from '../../../support/given.ts';

const follow = { followeeId: bob, originalTime: 0 };
const like = { postId: '01890000-0000-7000-8000-000000000001' as PostId, authorId: bob, originalTime: 0 };

test('a migrated follow has its original time', () =>
  given(annRegistered)
    .when({ type: 'MigrateFollow', ...follow })
    .isAcceptedWith({ type: 'UserFollowed', ...follow }));

test('a follow that exists is not recorded again', () =>
  given(annRegistered, { type: 'UserFollowed', followeeId: bob })
    .when({ type: 'MigrateFollow', ...follow })
    .isAcceptedWithNothingToRecord());

test('a migrated follow that was ended stays ended', () =>
  given(annRegistered, { type: 'UserFollowed', ...follow }, { type: 'UserUnfollowed', followeeId: bob })
    .when({ type: 'MigrateFollow', ...follow })
    .isAcceptedWithNothingToRecord());

test('a follow or a like that the user made here and then undid stays undone', () => {
  given(annRegistered, { type: 'UserFollowed', followeeId: bob }, { type: 'UserUnfollowed', followeeId: bob })
    .when({ type: 'MigrateFollow', ...follow })
    .isAcceptedWithNothingToRecord();
  const target = { postId: like.postId, authorId: bob };
  given(annRegistered, { type: 'PostLiked', ...target }, { type: 'PostUnliked', ...target })
    .when({ type: 'MigrateLike', ...like })
    .isAcceptedWithNothingToRecord();
});

test('a deleted post stays deleted under another date, also once its external id has been erased', () => {
  const [postId, redated] = [like.postId, like.postId.replace('0189', '0188') as PostId];
  const deleted = () => given(annRegistered, { type: 'PostCreated', postId, text: '' }, { type: 'PostDeleted', postId });
  const post = { text: 'Again', details: { migratedId: '1' } };
  deleted()
    .when({ type: 'CreatePost', postId: redated, ...post })
    .isAcceptedWithNothingToRecord();
  deleted().when({ type: 'ImportPost', postId: redated, text: 'Again', history: {} }).isAcceptedWithNothingToRecord();
  const other = redated.replace(/1$/, '2') as PostId;
  deleted()
    .when({ type: 'CreatePost', postId: other, ...post })
    .isAcceptedWith({ type: 'PostCreated', postId: other, ...post });
});

test('a like is migrated only once', () =>
  given(annRegistered, { type: 'PostLiked', ...like })
    .when({ type: 'MigrateLike', ...like })
    .isAcceptedWithNothingToRecord());
