import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { systemClock } from '../../src/platform/clock.ts';
import type { PostCreated } from '../../src/network/content/posts/events.ts';
import { newPostId, type PostId } from '../../src/network/model/values/post-id.ts';
import { userIdOf, userStreamOf, type UserId } from '../../src/events/ids.ts';
import type { AccountKey } from '../../src/platform/handle.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { startSystem, type System } from '../integration/gateway/system.ts';
import { expectTiming } from '../support/timing.ts';

let system: System;
beforeAll(async () => (system = await startSystem()));
afterAll(() => system?.stop());

type Data = Awaited<ReturnType<System['gql']>>;

/** Runs a mutation, and returns the `fields` of its payload. */
async function act(token: string, mutation: string, type: string, input: object, fields = 'userErrors { code }'): Promise<Data> {
  return (await system.gql(`mutation ($input: ${type}!) { ${mutation}(input: $input) { ${fields} } }`, { input }, token))[mutation];
}
const caughtUp = async () => system.services.caughtUp.waitFor(['network'], (await system.log.tail())!.position, 30_000);
const block = (token: string, handle: string) => act(token, 'block', 'BlockInput', { handle }, 'user { viewerBlocks }');

describe('a hidden or deleted post', () => {
  const mutations = [
    ['createPost', 'CreatePostInput', (id: string) => ({ text: 'an answer', inReplyTo: id })],
    ['like', 'LikeInput', (id: string) => ({ id })],
    ['unlike', 'LikeInput', (id: string) => ({ id })],
    ['repost', 'RepostInput', (id: string) => ({ id })],
    ['undoRepost', 'RepostInput', (id: string) => ({ id })],
    ['bookmark', 'BookmarkInput', (id: string) => ({ id })],
    ['removeBookmark', 'BookmarkInput', (id: string) => ({ id })],
  ] as const;

  test('is reported as not found for replies, likes, reposts and bookmarks', async () => {
    const [ada, ben, cat] = await Promise.all(['ada1', 'ben1', 'cat1'].map((handle) => system.register(handle)));
    const byBlocker = await system.createPost(ben!.token, 'by who blocks');
    const byBlocked = await system.createPost(cat!.token, 'by who is blocked');
    const deleted = await system.createPost(cat!.token, 'soon gone');
    await act(cat!.token, 'deletePost', 'DeletePostInput', { id: deleted.id });
    await block(ben!.token, 'ada1');
    await block(ada!.token, 'cat1');
    for (const id of [byBlocker.id, byBlocked.id, deleted.id, 'no id', ada!.id])
      for (const [mutation, type, inputOf] of mutations)
        expect(await act(ada!.token, mutation, type, inputOf(id)), `${mutation} ${id}`).toEqual({
          userErrors: [{ code: 'post-not-found' }],
        });
  });
});

test('reusing a command id for a different command is rejected and has no effect', async () => {
  const [ada, ben] = await Promise.all(['ada2', 'ben2'].map((handle) => system.register(handle)));
  const [one, other] = [await system.createPost(ben!.token, 'one'), await system.createPost(ben!.token, 'other')];
  const commandId = 'mine';
  expect(await act(ada!.token, 'like', 'LikeInput', { id: one.id, commandId })).toEqual({ userErrors: [] });
  const others: readonly (readonly [string, string, object])[] = [
    ['like', 'LikeInput', { id: other.id }],
    ['unlike', 'LikeInput', { id: one.id }],
    ['repost', 'RepostInput', { id: one.id }],
    ['bookmark', 'BookmarkInput', { id: one.id }],
    ['follow', 'FollowInput', { handle: 'ben2' }],
    ['block', 'BlockInput', { handle: 'ben2' }],
    ['mute', 'MuteInput', { handle: 'ben2' }],
    ['createPost', 'CreatePostInput', { text: 'text' }],
  ];
  for (const [mutation, type, input] of others)
    expect(await act(ada!.token, mutation, type, { ...input, commandId }), mutation).toEqual({
      userErrors: [{ code: 'command-id-reused' }],
    });
  // Command ids are scoped to a user.
  expect(await act(ben!.token, 'like', 'LikeInput', { id: other.id, commandId })).toEqual({ userErrors: [] });
  await caughtUp();
  const { posts, user } = await system.gql(
    `{ posts: user(handle: "ada2") { postCount } user(handle: "ben2") { viewerFollows viewerBlocks viewerMutes
      posts(last: 2) { edges { node { likeCount repostCount viewerBookmarked } } } } }`,
    {},
    ada!.token,
  );
  expect(posts).toEqual({ postCount: 0 });
  expect(user).toEqual({
    viewerFollows: false,
    viewerBlocks: false,
    viewerMutes: false,
    posts: {
      edges: [
        { node: { likeCount: 1, repostCount: 0, viewerBookmarked: false } },
        { node: { likeCount: 1, repostCount: 0, viewerBookmarked: false } },
      ],
    },
  });
});

describe('a text', () => {
  const fields = 'post { hashtags mentions { handle } } userErrors { code }';

  test('has only its first 50 hashtags and 50 mentions recognized', async () => {
    const { token } = await system.register('ada3');
    const handles = Array.from({ length: 60 }, (_, number) => `m${number}`);
    for (const handle of handles) await registerQuickly(handle);
    const hashtags = Array.from({ length: 100 }, (_, number) => `#t${number}`).join('');
    expect((await act(token, 'createPost', 'CreatePostInput', { text: hashtags }, fields)).post.hashtags).toEqual(['t0']);
    const spaced = Array.from({ length: 100 }, (_, number) => `#t${number}`).join(' ');
    expect((await act(token, 'createPost', 'CreatePostInput', { text: spaced }, fields)).post.hashtags).toHaveLength(50);
    const text = handles.map((handle) => `@${handle}`).join(' ');
    const { post } = await act(token, 'createPost', 'CreatePostInput', { text }, fields);
    expect(post.mentions).toEqual(handles.slice(0, 50).map((handle) => ({ handle })));
  });

  test('with a 30,000-letter handle is rejected quickly, and a 499-letter handle mentions nobody', async () => {
    const { token } = await system.register('ada4');
    const startedAt = performance.now();
    const long = `@${'a'.repeat(30_000)}`;
    expect(await act(token, 'createPost', 'CreatePostInput', { text: long }, fields)).toEqual({
      post: null,
      userErrors: [{ code: 'post-too-long' }],
    });
    for (const mutation of ['follow', 'mute', 'block']) {
      const type = `${mutation[0]!.toUpperCase()}${mutation.slice(1)}Input`;
      expect(await act(token, mutation, type, { handle: long })).toEqual({ userErrors: [{ code: 'user-not-found' }] });
    }
    expect(await system.gql('query ($long: String!) { user(handle: $long) { id } }', { long })).toEqual({ user: null });
    expectTiming(performance.now() - startedAt).toBeLessThan(3_000);
    const short = { text: `@${'a'.repeat(499)}` };
    expect((await act(token, 'createPost', 'CreatePostInput', short, fields)).post.mentions).toEqual([]);
  });

  test('that is empty is rejected even with a content warning', async () => {
    const { token } = await system.register('ada5');
    const input = { text: ' ', contentWarning: 'careful' };
    expect(await act(token, 'createPost', 'CreatePostInput', input, fields)).toEqual({ post: null, userErrors: [{ code: 'post-empty' }] });
  });

  /** Skips password hashing. */
  async function registerQuickly(handle: string): Promise<void> {
    const { commands, namespace } = system.services;
    const command = { type: 'RegisterUser', handle: handle as AccountKey, name: handle, passwordHash: '-' } as const;
    expect((await commands.send(userIdOf(handle as AccountKey, namespace), command)).reply.outcome).toBe('accepted');
  }
});

test('a thread 5,000 replies deep can be read from both ends', async () => {
  const { id, token } = await system.register('ada6');
  const posts = await appendThread(id as UserId, 5_000);
  await caughtUp();
  const startedAt = performance.now();
  const { top, bottom } = await system.gql(
    `query ($top: ID!, $bottom: ID!, $after: ID) {
      top: post(id: $top) { replyCount linesBelow(first: 500) { id } rest: linesBelow(first: 500, after: $after) { id } }
      bottom: post(id: $bottom) { inReplyTo { id } linesAbove { id } } }`,
    { top: posts[0], after: posts[4_600], bottom: posts.at(-1) },
    token,
  );
  expectTiming(performance.now() - startedAt).toBeLessThan(5_000);
  expect(top.replyCount).toBe(1);
  expect(top.linesBelow.map((post: Data) => post.id)).toEqual(posts.slice(1, 501));
  expect(top.rest.map((post: Data) => post.id)).toEqual(posts.slice(4_601));
  expect(bottom.inReplyTo.id).toBe(posts.at(-2));
  expect(bottom.linesAbove.map((post: Data) => post.id)).toEqual(posts.slice(-501, -1));
  // Replying at the end and deleting in the middle also work.
  expect(await act(token, 'createPost', 'CreatePostInput', { text: 'last', inReplyTo: posts.at(-1) })).toEqual({ userErrors: [] });
  expect(await act(token, 'deletePost', 'DeletePostInput', { id: posts[2_500] })).toEqual({ userErrors: [] });
});

/** Appends a chain of replies directly to the log. */
async function appendThread(author: UserId, length: number): Promise<PostId[]> {
  const posts = Array.from({ length }, () => newPostId(systemClock, systemRandom));
  const events = posts.map((postId, at): PostCreated => {
    const parent = posts[at - 1];
    return { type: 'PostCreated', postId, text: `number ${at}`, ...(parent && { inReplyTo: { postId: parent, authorId: author } }) };
  });
  const stream = userStreamOf(author);
  for (let at = 0; at < length; at += 1_000)
    await system.log.append(stream, await system.log.head(stream), {
      events: events.slice(at, at + 1_000) as [PostCreated],
      time: systemClock.now(),
    });
  return posts;
}
