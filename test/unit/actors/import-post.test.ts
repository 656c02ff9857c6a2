import { expect, test } from 'vitest';
import { generationOf } from '../../../src/events/codec.ts';
import { limits } from '../../../src/config/limits.ts';
import { eventTypes } from '../../../src/network/events.ts';
import type { ImportPost } from '../../../src/network/content/posts/commands.ts';
import { postEvents, type PostCreated } from '../../../src/network/content/posts/events.ts';
import { annRegistered, bob, given, post1, post2 } from '../../support/given.ts';

const command: ImportPost = { type: 'ImportPost', postId: post1, text: 'old', history: { editedAt: 5, parentUnavailable: true } };
const event: PostCreated = { type: 'PostCreated', postId: post1, text: 'old', history: command.history };

test('an imported post is recorded as history, once', () => {
  given(annRegistered).when(command).isAcceptedWith(event);
  given(annRegistered, event).when(command).isAcceptedWith();
});

test('an imported post can be as long as the longest tweet, but is limited in bytes', () => {
  const text = '😀'.repeat(25_000);
  given(annRegistered)
    .when({ ...command, text, history: {} })
    .isAcceptedWith({ type: 'PostCreated', postId: post1, text, history: {} });
  given(annRegistered)
    .when({ ...command, text: 'x'.repeat(limits.historyPostBytesMax + 1) })
    .isRejectedWith('post-too-long');
});

test('an imported post requires event generation 5', () => {
  expect(generationOf(event, eventTypes)).toBe(5);
});

test.each<PostCreated>([event, { ...event, history: {}, inReplyTo: { postId: post2, authorId: bob }, details: { language: 'de' } }])(
  'an imported post round-trips through its stored fields: %#',
  (stored) => {
    const { toFields, fits, fromFields } = postEvents.PostCreated;
    expect(fits(toFields(stored))).toBe(true);
    expect(fromFields(toFields(stored))).toEqual(stored);
  },
);
