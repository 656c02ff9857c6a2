import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startSystem, type System } from '../integration/gateway/system.ts';

let system: System;
beforeAll(async () => (system = await startSystem()));
afterAll(() => system?.stop());

/** JSON of any shape. */
type Data = Awaited<ReturnType<System['gql']>>;

interface TestUser {
  readonly token: string;
  readonly handle: string;
  act(mutation: string, input: object, fields?: string): Promise<Data>;
  read(query: string, variables?: object): Promise<Data>;
  post(text: string, more?: object): Promise<string>;
  /** The texts in the home timeline. A repost is prefixed with the reposter's handle. */
  home(): Promise<string[]>;
}

/** The tests share one system, so each must use its own handles. */
async function createUsers<const Names extends readonly string[]>(...names: Names): Promise<{ [Index in keyof Names]: TestUser }> {
  const all = await Promise.all(
    names.map(async (handle): Promise<TestUser> => {
      const { token } = await system.register(handle);
      const read = (query: string, variables: object = {}) => system.gql(query, variables, token);
      const act = async (mutation: string, input: object, fields = 'userErrors { code field }') => {
        const type = inputTypes[mutation] ?? `${mutation[0]!.toUpperCase()}${mutation.slice(1)}Input`;
        const document = `mutation ($input: ${type}!) { ${mutation}(input: $input) { position ${fields} } }`;
        const { position, ...payload } = (await read(document, { input }))[mutation];
        // Wait for the read model, so that the next read includes this change.
        if (position !== null) await read('query ($position: Position!) { viewer(atLeast: $position) { id } }', { position });
        return payload;
      };
      return {
        token,
        handle,
        read,
        act,
        post: async (text, more = {}) => (await act('createPost', { text, ...more }, 'post { id }')).post.id,
        async home() {
          const { homeTimeline } = await read('{ homeTimeline(first: 100) { edges { repostedBy { handle } node { text } } } }');
          return homeTimeline.edges.map((edge: Data) => `${edge.repostedBy ? `${edge.repostedBy.handle}: ` : ''}${edge.node.text}`);
        },
      };
    }),
  );
  return all as { [Index in keyof Names]: TestUser };
}

const inputTypes: Record<string, string> = {
  unfollow: 'FollowInput',
  unblock: 'BlockInput',
  unmute: 'MuteInput',
  unlike: 'LikeInput',
  undoRepost: 'RepostInput',
  removeBookmark: 'BookmarkInput',
};

describe('a home timeline', () => {
  test('shows replies to the viewer and to followed users, but not to strangers', { tags: 'journey' }, async () => {
    const [ada, ben, cat, dan] = await createUsers('ada1', 'ben1', 'cat1', 'dan1');
    for (const handle of ['ben1', 'cat1']) await ada.act('follow', { handle });
    const own = await ada.post('by ada');
    const byStranger = await dan.post('by dan');
    const byFollowee = await cat.post('by cat');
    for (const [text, inReplyTo] of [
      ['ben to ada', own],
      ['ben to dan', byStranger],
      ['ben to cat', byFollowee],
    ] as const)
      await ben.post(text, { inReplyTo });
    await ada.post('ada to dan', { inReplyTo: byStranger });
    expect(await ada.home()).toEqual(['ada to dan', 'ben to cat', 'ben to ada', 'by cat', 'by ada']);
  });

  test('shows reposts as separate entries, unless the original appeared recently', async () => {
    const [ada, ben, cat] = await createUsers('ada2', 'ben2', 'cat2');
    await ada.act('follow', { handle: 'ben2' });
    const byStranger = await cat.post('by cat');
    const byFollowee = await ben.post('by ben');
    await ben.act('repost', { id: byStranger });
    await ben.act('repost', { id: byStranger });
    await ben.act('repost', { id: byFollowee });
    expect(await ada.home()).toEqual(['ben2: by cat', 'by ben']);
    expect(await ada.read(`{ user(handle: "ben2") { posts { edges { repostedBy { handle } node { repostCount } } } } }`)).toEqual({
      user: {
        posts: {
          edges: [
            { repostedBy: { handle: 'ben2' }, node: { repostCount: 1 } },
            { repostedBy: { handle: 'ben2' }, node: { repostCount: 1 } },
            { repostedBy: null, node: { repostCount: 1 } },
          ],
        },
      },
    });
    await ben.act('undoRepost', { id: byStranger });
    expect(await ada.home()).toEqual(['by ben']);
  });

  test('filters before paginating, so only the last page is short', async () => {
    const [ada, ben, cat] = await createUsers('ada3', 'ben3', 'cat3');
    await ada.act('follow', { handle: 'ben3' });
    const byStranger = await cat.post('by cat');
    for (let number = 1; number <= 5; number += 1) {
      await ben.post(`ben ${number}`);
      for (let reply = 0; reply < 4; reply += 1) await ben.post('to a stranger', { inReplyTo: byStranger });
    }
    const page = (after: string | null) =>
      ada.read(
        'query ($after: String) { homeTimeline(first: 2, after: $after) { edges { node { text } } pageInfo { hasNextPage endCursor } } }',
        {
          after,
        },
      );
    const texts: string[][] = [];
    let after: string | null = null;
    for (let more = true; more;) {
      const { homeTimeline } = await page(after);
      texts.push(homeTimeline.edges.map((edge: Data) => edge.node.text));
      after = homeTimeline.pageInfo.endCursor;
      more = homeTimeline.pageInfo.hasNextPage;
    }
    expect(texts).toEqual([['ben 5', 'ben 4'], ['ben 3', 'ben 2'], ['ben 1']]);
  });
});

describe('a block', () => {
  test('hides the follower and following lists, but not the profile', async () => {
    const [ada, ben, cat] = await createUsers('ada12', 'ben12', 'cat12');
    await cat.act('follow', { handle: 'ada12' });
    await ada.act('follow', { handle: 'cat12' });
    const lists =
      '{ user(handle: "ada12") { followerCount followers { edges { node { handle } } } following { edges { node { handle } } } } }';
    const shown = { edges: [{ node: { handle: 'cat12' } }] };
    expect(await ben.read(lists)).toEqual({ user: { followerCount: 1, followers: shown, following: shown } });
    await ada.act('block', { handle: 'ben12' });
    expect(await ben.read(lists)).toEqual({ user: { followerCount: 1, followers: { edges: [] }, following: { edges: [] } } });
    expect(await ada.read(lists)).toEqual({ user: { followerCount: 1, followers: shown, following: shown } });
  });

  test('removes follows in both directions and hides the users from each other until it is lifted', { tags: 'journey' }, async () => {
    const [ada, ben] = await createUsers('ada4', 'ben4');
    await ada.act('follow', { handle: 'ben4' });
    await ben.act('follow', { handle: 'ada4' });
    const post = await ben.post('by ben');
    await ben.act('like', { id: await ada.post('by ada') });
    expect(await ada.act('block', { handle: 'ben4' }, 'user { viewerBlocks } viewer { followerCount followingCount }')).toEqual({
      user: { viewerBlocks: true },
      viewer: { followerCount: 0, followingCount: 0 },
    });
    const everywhere = `query ($post: ID!) {
      post(id: $post) { id } user(handle: "ben4") { handle posts { edges { node { id } } } }
      publicTimeline(first: 100) { edges { node { author { handle } } } } notifications { edges { node { kind } } }
      blockedUsers { edges { node { handle } } } }`;
    const seen = await ada.read(everywhere, { post });
    expect(seen).toMatchObject({ post: null, user: { handle: 'ben4', posts: { edges: [] } }, notifications: { edges: [] } });
    expect(seen['publicTimeline'].edges.map((edge: Data) => edge.node.author.handle)).not.toContain('ben4');
    expect(seen['blockedUsers'].edges).toEqual([{ node: { handle: 'ben4' } }]);
    // The block applies in the other direction too.
    expect(await ben.home()).toEqual(['by ben']);
    expect(await ben.act('follow', { handle: 'ada4' })).toEqual({ userErrors: [{ code: 'blocked', field: ['input', 'handle'] }] });
    expect(await ada.act('like', { id: post })).toEqual({ userErrors: [{ code: 'post-not-found', field: ['input', 'id'] }] });

    await ada.act('unblock', { handle: 'ben4' });
    expect((await ada.read(everywhere, { post }))['post']).toEqual({ id: post });
    // Ben can follow again, although his actor state still has the follow that the block removed.
    expect(await ben.act('follow', { handle: 'ada4' }, 'user { viewerFollows followerCount } userErrors { code }')).toEqual({
      user: { viewerFollows: true, followerCount: 1 },
      userErrors: [],
    });
    expect(await ben.home()).toEqual(['by ada', 'by ben']);
  });

  test('or a mute never hides the viewer’s own replies and mentions', async () => {
    const [ada, ben, cat] = await createUsers('ada13', 'ben13', 'cat13');
    const start = await ada.post('a start #mine13');
    await ada.post('to @ben13 #mine13', { inReplyTo: start });
    await ada.post('to @cat13 #mine13', { inReplyTo: start });
    const lists = `query ($post: ID!) {
      hashtagTimeline(tag: "mine13") { edges { node { text } } } publicTimeline(first: 3) { edges { node { text } } }
      search(text: "#mine13", type: POSTS) { edges { node { ... on Post { text } } } } post(id: $post) { linesBelow { post { text } } } }`;
    const before = await ada.read(lists, { post: start });
    expect(before['hashtagTimeline'].edges).toHaveLength(3);
    await ada.act('block', { handle: 'ben13' });
    await ada.act('mute', { handle: 'cat13' });
    expect(await ada.read(lists, { post: start })).toEqual(before);
    expect((await ben.read(lists, { post: start }))['hashtagTimeline'].edges).toEqual([]);
    expect((await cat.read(lists, { post: start }))['hashtagTimeline'].edges).toHaveLength(3);
  });

  test.each([
    ['block', 'cannot-block-self'],
    ['mute', 'cannot-mute-self'],
  ])('%s rejects the viewer’s own handle and an unknown handle', async (mutation, code) => {
    const [self] = await createUsers(`self_${mutation}`);
    expect(await self.act(mutation, { handle: self.handle })).toMatchObject({ userErrors: [{ code }] });
    expect(await self.act(mutation, { handle: 'nobody_here' })).toMatchObject({ userErrors: [{ code: 'user-not-found' }] });
  });
});

test('a mute hides a user from timelines and notifications, but not on their profile', async () => {
  const [ada, ben, cat] = await createUsers('ada5', 'ben5', 'cat5');
  for (const handle of ['ben5', 'cat5']) await ada.act('follow', { handle });
  await ben.post('by ben @ada5');
  await cat.post('for @ben5');
  await cat.post('by cat');
  expect(await ada.home()).toEqual(['by cat', 'for @ben5', 'by ben @ada5']);
  await ada.act('mute', { handle: 'ben5' });
  expect(await ada.home()).toEqual(['by cat']);
  expect(
    await ada.read('{ unreadNotifications user(handle: "ben5") { viewerMutes viewerFollows posts { edges { node { text } } } } }'),
  ).toEqual({
    unreadNotifications: 0,
    user: { viewerMutes: true, viewerFollows: true, posts: { edges: [{ node: { text: 'by ben @ada5' } }] } },
  });
  await ada.act('unmute', { handle: 'ben5' });
  expect(await ada.home()).toHaveLength(3);
});

test(
  'likes, reposts and bookmarks are idempotent, and disappear when undone or when the post is deleted',
  { tags: 'journey' },
  async () => {
    const [ada, ben] = await createUsers('ada6', 'ben6');
    const id = await ada.post('by ada');
    const fields = `post { likeCount repostCount viewerLikes viewerReposted viewerBookmarked }`;
    for (let time = 0; time < 2; time += 1) for (const mutation of ['like', 'repost', 'bookmark']) await ben.act(mutation, { id });
    expect(await ben.act('like', { id }, fields)).toEqual({
      post: { likeCount: 1, repostCount: 1, viewerLikes: true, viewerReposted: true, viewerBookmarked: true },
    });
    const lists = '{ likedPosts { edges { node { id } } } bookmarkedPosts { edges { node { id } } } }';
    expect(await ben.read(lists)).toEqual({ likedPosts: { edges: [{ node: { id } }] }, bookmarkedPosts: { edges: [{ node: { id } }] } });
    expect(
      await ada.read(
        `{ post(id: "${id}") { viewerBookmarked likedBy { edges { node { handle } } } repostedBy { edges { node { handle } } } } }`,
      ),
    ).toEqual({
      post: {
        viewerBookmarked: false,
        likedBy: { edges: [{ node: { handle: 'ben6' } }] },
        repostedBy: { edges: [{ node: { handle: 'ben6' } }] },
      },
    });
    for (const mutation of ['unlike', 'undoRepost', 'removeBookmark']) await ben.act(mutation, { id });
    expect(await ben.act('unlike', { id }, fields)).toEqual({
      post: { likeCount: 0, repostCount: 0, viewerLikes: false, viewerReposted: false, viewerBookmarked: false },
    });
    await ben.act('like', { id });
    await ada.act('deletePost', { id });
    expect(await ben.read(lists)).toEqual({ likedPosts: { edges: [] }, bookmarkedPosts: { edges: [] } });
    expect(await ben.act('like', { id })).toMatchObject({ userErrors: [{ code: 'post-not-found' }] });
  },
);

test('a thread lists ancestors and descendants, with a placeholder for a deleted post', async () => {
  const [ada, ben] = await createUsers('ada7', 'ben7');
  const root = await ada.post('root');
  const one = await ben.post('one', { inReplyTo: root });
  const two = await ada.post('two', { inReplyTo: root });
  const below = await ada.post('below one', { inReplyTo: one });
  const deep = await ben.post('below below', { inReplyTo: below });
  const lines = (...texts: (string | null)[]) => texts.map((text) => ({ post: text && { text } }));
  const query = `query ($root: ID!, $deep: ID!) {
    post(id: $root) { replyCount isReply linesBelow { post { text } } replies { edges { node { text } } } }
    deep: post(id: $deep) { isReply inReplyTo { text } linesAbove { post { text } } } }`;
  expect(await ada.read(query, { root, deep })).toEqual({
    post: {
      replyCount: 2,
      isReply: false,
      linesBelow: lines('one', 'below one', 'below below', 'two'),
      replies: { edges: [{ node: { text: 'two' } }, { node: { text: 'one' } }] },
    },
    deep: { isReply: true, inReplyTo: { text: 'below one' }, linesAbove: lines('root', 'one', 'below one') },
  });
  await ada.act('deletePost', { id: below });
  expect(await ada.read(query, { root, deep })).toMatchObject({
    post: { replyCount: 2, linesBelow: lines('one', null, 'below below', 'two') },
    deep: { isReply: true, inReplyTo: null, linesAbove: lines('root', 'one', null) },
  });
  await ben.act('block', { handle: 'ada7' });
  expect((await ada.read(query, { root, deep }))['post'].linesBelow).toEqual(lines(null, null, null, 'two'));
  void two;
});

test('a post has a content warning, language, visibility, hashtags and mentions', { tags: 'journey' }, async () => {
  const [ada] = await createUsers('ada8', 'ben8');
  const fields = 'post { contentWarning sensitive language visibility hashtags mentions { handle } } userErrors { code }';
  const input = {
    text: 'To @ben8, @nobody8 and @ada8: #Fun #fun #東京',
    contentWarning: ' spoilers ',
    language: 'PT-br',
    visibility: 'UNLISTED',
  };
  expect(await ada.act('createPost', input, fields)).toEqual({
    post: {
      contentWarning: 'spoilers',
      sensitive: true,
      language: 'pt-BR',
      visibility: 'UNLISTED',
      hashtags: ['fun', '東京'],
      mentions: [{ handle: 'ben8' }, { handle: 'ada8' }],
    },
    userErrors: [],
  });
  const public_ = await ada.post('Seen by all #FUN');
  const timelines = await ada.read(
    '{ hashtagTimeline(tag: "#Fun") { edges { node { id } } } publicTimeline(first: 100) { edges { node { id visibility } } } }',
  );
  expect(timelines['hashtagTimeline'].edges).toEqual([{ node: { id: public_ } }]);
  expect(timelines['publicTimeline'].edges.filter((edge: Data) => edge.node.visibility === 'UNLISTED')).toEqual([]);
  for (const wrong of [{ contentWarning: ' ' }, { language: 'no such language' }, { contentWarning: 'w'.repeat(501) }]) {
    const { errors } = await system.request(
      'mutation ($input: CreatePostInput!) { createPost(input: $input) { commandId } }',
      { input: { text: 'x', ...wrong } },
      ada.token,
    );
    expect(errors).toMatchObject([{ extensions: { code: 'BAD_USER_INPUT' } }]);
  }
});

test('a follow, reply, mention, like or repost notifies once, and undoing it removes the notification', { tags: 'journey' }, async () => {
  const [ada, ben] = await createUsers('ada9', 'ben9');
  const id = await ada.post('by ada');
  await ben.act('follow', { handle: 'ada9' });
  await ben.post('thanks @ada9', { inReplyTo: id });
  await ben.post('hello @ada9');
  for (const mutation of ['like', 'unlike', 'like', 'repost']) await ben.act(mutation, { id });
  await ada.act('like', { id });
  const list = async () => {
    const { notifications, unreadNotifications } = await ada.read(
      '{ unreadNotifications notifications { edges { cursor node { id kind actor { handle } post { text } } } } }',
    );
    return { unread: unreadNotifications, edges: notifications.edges as { cursor: string; node: Data }[] };
  };
  const { edges, unread } = await list();
  expect(unread).toBe(5);
  expect(edges.map(({ node }) => [node.kind, node.actor.handle, node.post?.text])).toEqual([
    ['REPOST', 'ben9', 'by ada'],
    ['LIKE', 'ben9', 'by ada'],
    ['MENTION', 'ben9', 'hello @ada9'],
    ['REPLY', 'ben9', 'thanks @ada9'],
    ['FOLLOW', 'ben9', undefined],
  ]);
  const mark = 'mutation ($upTo: String!) { markNotificationsRead(upTo: $upTo) { userErrors { code } } }';
  await ada.read(mark, { upTo: edges[1]!.cursor });
  expect((await list()).unread).toBe(1);
  // Reading an older page does not make newer ones unread again.
  await ada.read(mark, { upTo: edges[4]!.cursor });
  expect((await list()).unread).toBe(1);

  const [{ id: nodeId }] = edges.map(({ node }) => node) as [{ id: string }];
  const node = `{ node(id: "${nodeId}") { ... on Notification { kind } } }`;
  expect(await ada.read(node)).toEqual({ node: { kind: 'REPOST' } });
  expect(await ben.read(node)).toEqual({ node: null });
  await ben.act('undoRepost', { id });
  await ben.act('unfollow', { handle: 'ada9' });
  expect((await list()).edges.map(({ node: { kind } }) => kind)).toEqual(['LIKE', 'MENTION', 'REPLY']);
});

test('an anonymous viewer can read public posts, but cannot write or read private lists', async () => {
  const [ada] = await createUsers('ada10');
  const id = await ada.post('by ada');
  expect(
    await system.gql(
      `{ post(id: "${id}") { viewerLikes viewerReposted viewerBookmarked likedBy { edges { cursor } } linesBelow { id } } }`,
    ),
  ).toEqual({
    post: { viewerLikes: false, viewerReposted: false, viewerBookmarked: false, likedBy: { edges: [] }, linesBelow: [] },
  });
  for (const query of [
    '{ notifications { edges { cursor } } }',
    '{ likedPosts { edges { cursor } } }',
    '{ blockedUsers { edges { cursor } } }',
    `mutation { like(input: { id: "${id}" }) { commandId } }`,
    'mutation { block(input: { handle: "ada10" }) { commandId } }',
  ]) {
    expect((await system.request(query)).errors).toMatchObject([{ extensions: { code: 'UNAUTHENTICATED' } }]);
  }
});
