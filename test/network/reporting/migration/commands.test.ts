import { test } from 'vitest';
import type { PostId } from '../../../../src/network/model/post-id.ts';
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

test('a like is migrated only once', () =>
  given(annRegistered, { type: 'PostLiked', ...like })
    .when({ type: 'MigrateLike', ...like })
    .isAcceptedWithNothingToRecord());
