import { test } from 'vitest';
import type { UserEvent } from '../../../../src/events/event-types.ts';
import type { ReactionType } from '../../../../src/network/content/reactions/commands.ts';
import { annRegistered, bob, given, post1 } from '../../../support/given.ts';

const post = { postId: post1, authorId: bob };

test.each<[ReactionType, UserEvent]>([
  ['LikePost', { type: 'PostLiked', ...post }],
  ['UnlikePost', { type: 'PostUnliked', ...post }],
  ['Repost', { type: 'PostReposted', ...post }],
  ['UndoRepost', { type: 'RepostUndone', ...post }],
  ['BookmarkPost', { type: 'PostBookmarked', postId: post1 }],
  ['RemoveBookmark', { type: 'BookmarkRemoved', postId: post1 }],
])('%s is recorded every time, because actors do not track reactions', (type, event) => {
  const command = { type, ...post };
  given(annRegistered).when(command).isAcceptedWith(event);
  given(annRegistered, event).when(command).isAcceptedWith(event);
});
