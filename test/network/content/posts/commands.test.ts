import { describe, test } from 'vitest';
import type { Command } from '../../../../src/actors/decider.ts';
import type { UserEvent } from '../../../../src/events/event-types.ts';
import { ann, annRegistered, bob, given, post1, post2 } from '../../../support/given.ts';
import type { CreatePost } from '../../../../src/network/content/posts/commands.ts';

const posted: UserEvent = { type: 'PostCreated', postId: post1, text: 'hello' };
const deleted: UserEvent = { type: 'PostDeleted', postId: post1 };
const post = (text: string): Command => ({ type: 'CreatePost', postId: post1, text });
const deletePost = (authorId = ann): Command => ({ type: 'DeletePost', postId: post1, authorId });

describe('CreatePost', () => {
  test('records the post', () => given(annRegistered).when(post('hello')).isAcceptedWith(posted));
  test('records the parent of a reply', () => {
    const inReplyTo = { postId: post2, authorId: bob };
    given(annRegistered)
      .when({ type: 'CreatePost', postId: post1, text: 'yes', inReplyTo })
      .isAcceptedWith({ type: 'PostCreated', postId: post1, text: 'yes', inReplyTo });
  });
  test('rejects a reply to an unavailable post', () =>
    given(annRegistered)
      .when({ type: 'CreatePost', postId: post1, text: 'yes', inReplyTo: { postId: post2 } })
      .isRejectedWith('post-not-found'));
  test('ignores a post id that already exists', () => given(annRegistered, posted).when(post('hello')).isAcceptedWithNothingToRecord());
  test('does not restore a deleted post', () => given(annRegistered, posted, deleted).when(post('hello')).isAcceptedWithNothingToRecord());

  test.each([
    ['no text', ''],
    ['only white space', ' \t\n\u3000\u00a0'],
    ['only invisible joiners and fillers', '\u200b\u200d\ufeff\u3164\u2800'],
    ['only control characters', '\u0001\u0002'],
  ])('rejects %s as empty', (_what, text) => given(annRegistered).when(post(text)).isRejectedWith('post-empty'));

  const family = '👨‍👩‍👧‍👦';
  test.each([
    ['500 letters', 'a'.repeat(500)],
    ['500 letters with an accent each', 'e\u0301'.repeat(500)],
    ['300 family emoji', family.repeat(300)],
    ['one grapheme of 1,000 combining marks', `a${'\u0301'.repeat(1_000)}`],
    ['500 ideographs', '椋'.repeat(500)],
    ['one visible letter after spaces', `${' '.repeat(499)}a`],
  ])('accepts %s', (_what, text) => given(annRegistered).when(post(text)).isAcceptedWith({ type: 'PostCreated', postId: post1, text }));

  test.each([
    ['501 letters', 'a'.repeat(501)],
    ['501 letters with an accent each', 'e\u0301'.repeat(501)],
    ['one grapheme of 5,000 combining marks, 10 kB', `a${'\u0301'.repeat(5_000)}`],
    ['a megabyte', 'a'.repeat(1 << 20)],
    ['a megabyte of one grapheme', `a${'\u0301'.repeat(1 << 19)}`],
    ['a megabyte of spaces', ' '.repeat(1 << 20)],
  ])('rejects %s as too long', (_what, text) => given(annRegistered).when(post(text)).isRejectedWith('post-too-long'));
});

describe('DeletePost', () => {
  test('records the deletion', () => given(annRegistered, posted).when(deletePost()).isAcceptedWith(deleted));
  test('ignores a post that is already deleted', () =>
    given(annRegistered, posted, deleted).when(deletePost()).isAcceptedWithNothingToRecord());
  test('rejects another user’s post', () => given(annRegistered).when(deletePost(bob)).isRejectedWith('not-the-author'));
  test('rejects an unknown post', () => given(annRegistered).when(deletePost()).isRejectedWith('post-not-found'));
});

describe('the details of a post', () => {
  const create: CreatePost = { type: 'CreatePost', postId: post1, text: 'hello' };
  const locked: UserEvent = { type: 'AccountLocked' };
  const followersOnly: UserEvent = { ...posted, details: { visibility: 'followers' } };

  test('a private account posts to its followers by default', () =>
    given(annRegistered, locked).when(create).isAcceptedWith(followersOnly));
  test('a private account can post publicly', () =>
    given(annRegistered, locked)
      .when({ ...create, closed: false })
      .isAcceptedWith(posted));
  test('the command can make followers-only the default', () =>
    given(annRegistered)
      .when({ ...create, closed: true })
      .isAcceptedWith(followersOnly));
  test('an explicit visibility overrides the default', () => {
    const details = { visibility: 'unlisted' } as const;
    given(annRegistered, locked)
      .when({ ...create, closed: true, details })
      .isAcceptedWith({ ...posted, details });
  });
  test('a post with an image needs no text', () => {
    const content = { text: '', details: { media: [{ id: '0'.repeat(32), width: 1, height: 1, animated: false, blurhash: '' }] } };
    given(annRegistered)
      .when({ ...create, ...content })
      .isAcceptedWith({ ...posted, ...content });
  });
  test('a quote of an unavailable post is rejected', () =>
    given(annRegistered)
      .when({ ...create, quotesNothing: true })
      .isRejectedWith('post-not-found'));
});
