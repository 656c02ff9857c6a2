import { expect, test } from 'vitest';
import type { UserEvent } from '../../../../src/events/event-types.ts';
import type { ReactionType } from '../../../../src/network/content/reactions/commands.ts';
import { parseEmoji } from '../../../../src/text/emoji.ts';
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

test('a like records its emoji', () => {
  given(annRegistered)
    .when({ type: 'LikePost', ...post, emoji: '🎉' })
    .isAcceptedWith({ type: 'PostLiked', ...post, emoji: '🎉' });
});

test.for([
  ['👍🏽', '👍'],
  ['\u2764', '❤️'],
  ['👍\uFE0F', '👍'],
  ['✌🏿', '✌️'],
  ['1\u20E3', '1️⃣'],
  ['🏳\u200D🌈', '🏳️‍🌈'],
  ['👩🏽‍💻', '👩‍💻'],
  ['🇧🇷', '🇧🇷'],
  ...['', '1', 'a', '🏽', '👍👍', ' 👍', ':blob:', '🇧', '👍\0'].map((text) => [text, undefined]),
])('%j is read as the emoji %j', ([text, emoji]) => {
  expect(parseEmoji(text!)).toBe(emoji);
});
