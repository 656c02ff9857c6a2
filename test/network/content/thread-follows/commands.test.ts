import { test } from 'vitest';
import { annRegistered, given, post1 } from '../../../support/given.ts';

test('FollowThread also unmutes the thread', () =>
  given(annRegistered, { type: 'ThreadLeft', postId: post1 })
    .when({ type: 'FollowThread', threadId: post1 })
    .isAcceptedWith({ type: 'ThreadRejoined', postId: post1 }, { type: 'ThreadFollowed', threadId: post1 }));

test('UnfollowThread needs no earlier FollowThread, because writing in a channel follows without one', () =>
  given(annRegistered).when({ type: 'UnfollowThread', threadId: post1 }).isAcceptedWith({ type: 'ThreadUnfollowed', threadId: post1 }));
