import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { newLogId } from '../../../src/events/ids.ts';
import { formatPosition, parsePosition } from '../../../src/events/position.ts';
import { systemRandom } from '../../../src/platform/random.ts';
import { unhandledRejections } from '../../support/unhandled-rejections.ts';
import { eventually } from '../../support/wait-for.ts';
import { startSystem, type System } from '../../integration/gateway/system.ts';
import { expectTiming } from '../../support/timing.ts';

interface Page {
  readonly edges: readonly { readonly cursor: string; readonly node: { readonly id: string; readonly text: string } }[];
  readonly pageInfo: {
    readonly hasNextPage: boolean;
    readonly hasPreviousPage: boolean;
    readonly startCursor: string;
    readonly endCursor: string;
    readonly position: string;
  };
}

let system: System;
let reader: { token: string; id: string; position: string };
const authors: { token: string; id: string }[] = [];
let latest: string;

const page = 'edges { cursor node { id text } } pageInfo { hasNextPage hasPreviousPage startCursor endCursor position }';
const homeDocument = `query ($first: Int, $after: String, $last: Int, $before: String, $atLeast: Position) {
  homeTimeline(first: $first, after: $after, last: $last, before: $before, atLeast: $atLeast) { ${page} } }`;
const home = async (variables: object = {}): Promise<Page> => (await system.gql(homeDocument, variables, reader.token)).homeTimeline;
const texts = (shown: Page) => shown.edges.map(({ node }) => node.text);
const codes = (response: Awaited<ReturnType<System['request']>>) => response.errors.map((error) => error.extensions?.code);

beforeAll(async () => {
  system = await startSystem();
  reader = await system.register('reader');
  for (const handle of ['ann', 'ben', 'cas']) authors.push(await system.register(handle));
  await system.follow(reader.token, 'ann');
  await system.follow(reader.token, 'ben');
  for (let number = 1; number <= 120; number++) {
    const author = authors[number % 3]!;
    latest = (await system.createPost(author.token, `post ${number}`)).position;
  }
  latest = (await system.createPost(reader.token, 'my own')).position;
});
afterAll(() => system?.stop());

describe('the home timeline', () => {
  const shown = [
    'my own',
    ...Array.from({ length: 120 }, (_, index) => 120 - index)
      .filter((number) => number % 3 !== 2)
      .map((number) => `post ${number}`),
  ];

  test("shows the viewer's and followed users' posts, newest first", async () => {
    const first = await home({ atLeast: latest });
    expect(texts(first)).toEqual(shown.slice(0, 20));
    expect(first.pageInfo).toMatchObject({
      hasNextPage: true,
      hasPreviousPage: false,
      startCursor: first.edges[0]!.cursor,
      endCursor: first.edges[19]!.cursor,
    });
    expect(parsePosition(first.pageInfo.position)?.commit).toBeGreaterThanOrEqual(parsePosition(latest)!.commit);
  });

  test('paginates in both directions without gaps or duplicates', async () => {
    const forwards: string[] = [];
    let after: string | null = null;
    for (let more = true; more;) {
      const next: Page = await home({ first: 30, after });
      forwards.push(...texts(next));
      ({ hasNextPage: more, endCursor: after } = next.pageInfo);
    }
    expect(forwards).toEqual(shown);

    const backwards: string[] = [];
    let before: string | null = null;
    for (let more = true; more;) {
      const next: Page = await home({ last: 17, before });
      backwards.unshift(...texts(next));
      ({ hasPreviousPage: more, startCursor: before } = next.pageInfo);
    }
    expect(backwards).toEqual(shown);
  });

  test('paginates between two cursors in both directions, and stops at the boundary', async () => {
    const all = (await home({ first: 100 })).edges;
    const [after, before] = [all[2]!.cursor, all[12]!.cursor];
    const gap = all.slice(3, 12).map(({ node }) => node.text);
    const forwards: string[] = [];
    for (let [from, more] = [after, true]; more;) {
      const next: Page = await home({ first: 4, after: from, before });
      forwards.push(...texts(next));
      [from, more] = [next.pageInfo.endCursor, next.pageInfo.hasNextPage];
    }
    const backwards: string[] = [];
    for (let [to, more] = [before, true]; more;) {
      const next: Page = await home({ last: 4, after, before: to });
      backwards.unshift(...texts(next));
      [to, more] = [next.pageInfo.startCursor, next.pageInfo.hasPreviousPage];
    }
    expect([forwards, backwards]).toEqual([gap, gap]);
  });

  test('returns an empty page with hasNextPage for first: 0', async () => {
    const empty = await home({ first: 0 });
    expect(empty).toEqual({
      edges: [],
      pageInfo: { hasNextPage: true, hasPreviousPage: false, startCursor: null, endCursor: null, position: expect.any(String) },
    });
  });

  test.each([
    [{ first: -1 }, '"first" must be from 0 to 100, not -1.'],
    [{ first: 101 }, '"first" must be from 0 to 100, not 101.'],
    [{ last: 101 }, '"last" must be from 0 to 100, not 101.'],
    [{ first: 1, last: 1 }, 'Use either "first" or "last", not both.'],
  ])('rejects %o', async (variables, message) => {
    const response = await system.request(homeDocument, variables, reader.token);
    expect(response.errors).toMatchObject([{ message, path: ['homeTimeline'], extensions: { code: 'BAD_USER_INPUT' } }]);
  });

  test('treats null arguments as omitted', async () => {
    expect(texts(await home({ first: null, last: null, after: null, before: null, atLeast: null }))).toHaveLength(20);
  });

  test('rejects cursors that are altered, truncated or from another connection', async () => {
    const { publicTimeline, user } = await system.gql(
      '{ publicTimeline(first: 1) { edges { cursor } } user(handle: "ann") { posts(first: 1) { edges { cursor } } } }',
    );
    const own = (await home({ first: 1 })).pageInfo.endCursor;
    const altered = own.slice(0, 30) + (own[30] === 'A' ? 'B' : 'A') + own.slice(31);
    for (const after of [publicTimeline.edges[0].cursor, user.posts.edges[0].cursor, altered, own.slice(0, -1), '', 'nonsense', latest]) {
      expect(codes(await system.request(homeDocument, { after }, reader.token))).toEqual(['CURSOR_INVALID']);
      expect(codes(await system.request(homeDocument, { before: after }, reader.token))).toEqual(['CURSOR_INVALID']);
    }
  });

  test('requires authentication', async () => {
    for (let time = 0; time < 5; time++) {
      expect(await system.request('{ homeTimeline { edges { cursor } } viewer { id } }')).toMatchObject({
        status: 200,
        data: null,
        errors: [{ path: ['homeTimeline'], locations: [{ line: 1, column: 3 }], extensions: { code: 'UNAUTHENTICATED' } }],
      });
    }
  });
});

describe('atLeast', () => {
  const document = 'query ($atLeast: Position) { publicTimeline(atLeast: $atLeast) { pageInfo { position } } }';

  test("always shows the client's own write", async () => {
    for (let round = 0; round < 10; round++) {
      const { createPost } = await system.gql(
        'mutation ($text: String!) { createPost(input: { text: $text }) { position } }',
        { text: `round ${round}` },
        reader.token,
      );
      expect(texts(await home({ first: 1, atLeast: createPost.position }))).toEqual([`round ${round}`]);
    }
  });

  test('applies even if a sibling field has already loaded the same object', async () => {
    const { token } = await system.register('waiter');
    const { position } = await system.createPost(token, 'first');
    const read = 'query ($atLeast: Position) { sooner: viewer { postCount } later: viewer(atLeast: $atLeast) { postCount } }';
    expect(
      (await system.gql('query ($atLeast: Position) { viewer(atLeast: $atLeast) { id } }', { atLeast: position }, token)).viewer,
    ).toBeTruthy();
    const last = parsePosition(position)!;
    system.takeStatements();
    const pending = system.gql(read, { atLeast: formatPosition({ ...last, commit: last.commit + 1 }) }, token);
    await eventually(() => system.takeStatements().includes('users-by-id'), 'the field without atLeast has been read');
    await system.createPost(token, 'second');
    expect(await pending).toEqual({ sooner: { postCount: 1 }, later: { postCount: 2 } });
  });

  test('fails with NOT_CAUGHT_UP if the position is not reached in time', async () => {
    const position = parsePosition(latest)!;
    const begin = performance.now();
    const response = await system.request(document, { atLeast: formatPosition({ ...position, commit: position.commit + 1_000_000 }) });
    expect(response).toMatchObject({
      status: 200,
      data: null,
      errors: [
        {
          message: 'The server is still processing recent changes. Try again in a moment.',
          path: ['publicTimeline'],
          extensions: { code: 'NOT_CAUGHT_UP' },
        },
      ],
    });
    expectTiming(performance.now() - begin).toBeGreaterThan(4_500);
  });

  test('rejects a malformed position, or one from another log', async () => {
    const other = formatPosition({ ...parsePosition(latest)!, logId: newLogId(systemRandom) });
    expect(codes(await system.request(document, { atLeast: other }))).toEqual(['CURSOR_INVALID']);
    for (const atLeast of ['', 'nonsense', latest.slice(0, -1), `${latest}A`, 7, {}]) {
      const response = await system.request(document, { atLeast });
      expect(response.status).toBe(400);
      expect(codes(response)).toEqual(['BAD_USER_INPUT']);
    }
    expect(codes(await system.request('{ publicTimeline(atLeast: "nonsense") { pageInfo { position } } }'))).toEqual(['BAD_USER_INPUT']);
  });
});

describe('the number of SQL statements', () => {
  const document = `query ($first: Int!) { homeTimeline(first: $first) {
    edges { cursor node { id text createdAt author { id handle name bio createdAt postCount followerCount followingCount viewerFollows followsViewer } } }
    pageInfo { hasNextPage endCursor position } } }`;

  test("is two for a large page with authors and the viewer's relationships", async () => {
    await system.gql('{ viewer { id } }', {}, reader.token);
    system.takeStatements();
    const { homeTimeline } = await system.gql(document, { first: 100 }, reader.token);
    expect(homeTimeline.edges.length).toBeGreaterThan(80);
    expect(homeTimeline.edges[0].node.author.handle).toBe('reader');
    expect(system.takeStatements()).toHaveLength(2);
  });

  test('is one for a page without relationships, including authentication', async () => {
    system.takeStatements();
    await system.gql('{ homeTimeline(first: 100) { edges { node { text author { handle } } } } }', {}, reader.token);
    expect(system.takeStatements()).toHaveLength(1);
  });

  test('is one for each nested list, regardless of the number of users', async () => {
    const crowd = Array.from({ length: 40 }, (_, number) => `crowd${number}`);
    for (const handle of crowd) {
      const member = await system.register(handle);
      authors.push(member);
      await system.createPost(member.token, `${handle} 1`);
      await system.createPost(member.token, `${handle} 2`);
      await system.follow(member.token, 'ann');
      latest = (await system.createPost(member.token, `${handle} 3`)).position;
    }
    const lists = `posts(first: 2) { edges { cursor node { text } } pageInfo { hasNextPage position } }
      followers(first: 3) { edges { node { handle } followedAt } pageInfo { hasNextPage } } following(first: 3) { edges { node { handle } } }`;
    const nested = `query ($atLeast: Position) { publicTimeline(first: 100, atLeast: $atLeast) { edges { node { author { handle ${lists} } } } pageInfo { position } } }`;
    system.takeStatements();
    const { publicTimeline } = await system.gql(nested, { atLeast: latest });
    expect(system.takeStatements()).toEqual([
      // The public timeline and the profiles' posts are served from memory.
      'find-checkpoint',
      'find-checkpoint',
      expect.stringMatching(/^shownFollowers/),
      expect.stringMatching(/^shownFollowing/),
    ]);
    expect(publicTimeline.edges).toHaveLength(100);
    const shownAuthors = new Map<
      string,
      Record<string, { edges: { node: { text: string; handle: string } }[]; pageInfo: { hasNextPage: boolean } }>
    >(publicTimeline.edges.map(({ node }: { node: { author: { handle: string } } }) => [node.author.handle, node.author]));
    for (const handle of crowd.slice(10)) {
      const author = shownAuthors.get(handle)!;
      expect(author['posts']!.edges.map(({ node }) => node.text)).toEqual([`${handle} 3`, `${handle} 2`]);
      expect(author['posts']!.pageInfo.hasNextPage).toBe(true);
      expect(author['following']!.edges.map(({ node }) => node.handle)).toEqual(['ann']);
      expect(author['followers']).toEqual({ edges: [], pageInfo: { hasNextPage: false } });
    }
    const { user } = await system.gql(
      `{ user(handle: "ann") { followers(first: 3) { edges { node { handle } } pageInfo { hasNextPage } } } }`,
    );
    expect(user.followers).toEqual({
      edges: ['crowd39', 'crowd38', 'crowd37'].map((handle) => ({ node: { handle } })),
      pageInfo: { hasNextPage: true },
    });
  });

  test('is one for each distinct range of the same list', async () => {
    system.takeStatements();
    const { user } = await system.gql(
      '{ user(handle: "ann") { a: posts(first: 1) { edges { node { text } } } b: posts(last: 1) { edges { node { text } } } c: posts(first: 1) { edges { node { text } } } } }',
    );
    expect([user.a, user.b]).not.toContainEqual(undefined);
    expect(user.a).toEqual(user.c);
    expect(user.b.edges).toEqual([{ node: { text: 'post 3' } }]);
    // The last page of a profile also looks for imported history.
    expect(system.takeStatements()).toEqual([
      'users-by-id',
      // Each of the two ranges tries memory first.
      'find-checkpoint',
      'find-checkpoint',
      expect.stringMatching(/^user-timelines .* last/),
      'user-history true reposts channels last',
    ]);
  });

  test('does not grow with the number of users that are listed or looked up', async () => {
    system.takeStatements();
    const aliases = ['ann', 'ben', 'cas', 'reader', 'nobody', 'no_one'].map(
      (handle) => `${handle}: user(handle: "${handle}") { handle viewerFollows followsViewer }`,
    );
    await system.gql(`{ ${aliases.join(' ')} }`, {}, reader.token);
    // One statement finds out whether the names without an account belong to renamed users.
    expect(system.takeStatements()).toHaveLength(3);
    const { viewer } = await system.gql(
      '{ viewer { following(first: 100) { edges { node { handle viewerFollows followsViewer } followedAt cursor } } } }',
      {},
      reader.token,
    );
    expect(viewer.following.edges.map((edge: { node: object }) => edge.node)).toEqual([
      { handle: 'ben', viewerFollows: true, followsViewer: false },
      { handle: 'ann', viewerFollows: true, followsViewer: false },
    ]);
    expect(system.takeStatements()).toHaveLength(3);
  });
});

describe('object lookup', () => {
  test('finds users, posts and runs by id', async () => {
    const [edge] = (await home({ first: 1 })).edges;
    const { statistics } = await system.gql('{ statistics { runs(first: 1) { edges { node { id } } } } }');
    const run = statistics.runs.edges[0].node.id;
    const document =
      'query ($id: ID!) { node(id: $id) { __typename id ... on User { handle } ... on Post { text } ... on Run { amount } } }';
    expect((await system.gql(document, { id: reader.id })).node).toEqual({ __typename: 'User', id: reader.id, handle: 'reader' });
    expect((await system.gql(document, { id: edge!.node.id })).node).toEqual({
      __typename: 'Post',
      id: edge!.node.id,
      text: edge!.node.text,
    });
    expect((await system.gql(document, { id: run })).node).toMatchObject({ __typename: 'Run', id: run, amount: expect.any(Number) });
    const bare = 'query ($id: ID!) { node(id: $id) { id } }';
    for (const id of [reader.id, edge!.node.id, run]) expect((await system.gql(bare, { id })).node).toEqual({ id });
    for (const id of ['', 'nonsense', '1', reader.id.toUpperCase(), '01912d68-783e-7a03-8467-5661c1243ad4', `${reader.id}\0`]) {
      expect((await system.gql(bare, { id })).node).toBeNull();
    }
  });

  test('queries only the read models that can contain the requested type', async () => {
    const [edge] = (await home({ first: 1 })).edges;
    system.takeStatements();
    await system.gql('query ($id: ID!) { node(id: $id) { ... on Post { text } } }', { id: edge!.node.id });
    expect(system.takeStatements()).toHaveLength(1);
  });

  test('matches handles case-insensitively, but not lookalike or invalid ones', async () => {
    const document = 'query ($handle: String!) { user(handle: $handle) { handle } }';
    expect((await system.gql(document, { handle: 'READER' })).user).toEqual({ handle: 'reader' });
    for (const handle of ['\u212Aelvin', '', 'a'.repeat(31), 're ader', 'reader\0', '\ud800'])
      expect((await system.gql(document, { handle })).user).toBeNull();
  });
});

test('viewer is null for an anonymous request', async () => {
  expect(await system.gql('{ viewer { id } user(handle: "ann") { viewerFollows followsViewer } }')).toEqual({
    viewer: null,
    user: { viewerFollows: false, followsViewer: false },
  });
});

test('statistics exclude run events, and group private event types for everyone but operators', async () => {
  const post = await system.createPost(reader.token, 'the last one');
  const bookmark = 'mutation ($id: ID!) { bookmark(input: { id: $id }) { position } removeBookmark(input: { id: $id }) { position } }';
  const { position } = (await system.gql(bookmark, { id: post.id }, reader.token)).removeBookmark;
  const readStatistics = (token?: string) =>
    system.gql(
      `query ($atLeast: Position) { statistics(atLeast: $atLeast) { amount elapsedSeconds speed
         runs { edges { cursor node { label startedAt endedAt amount speed byType { type amount perSecond peakPerSecond } } } pageInfo { hasNextPage position } } } }`,
      { atLeast: position },
      token,
    );
  const { statistics } = await readStatistics();
  const [{ node: run }] = statistics.runs.edges;
  expect(run).toMatchObject({ label: 'test', endedAt: null, amount: statistics.amount });
  const typesOf = ({ byType }: { byType: readonly { type: string }[] }) => byType.map(({ type }) => type).toSorted();
  expect(typesOf(run)).toEqual(['PostCreated', 'Private', 'UserFollowed', 'UserRegistered']);
  const operator = await system.createOperator();
  expect(typesOf((await readStatistics(operator.token)).statistics.runs.edges[0].node)).toContain('PostBookmarked');
  const amounts = run.byType.map(({ amount }: { amount: number }) => amount);
  expect(amounts.reduce((sum: number, amount: number) => sum + amount, 0)).toBe(statistics.amount);
  expect(statistics.speed).toBeCloseTo(statistics.amount / statistics.elapsedSeconds, 6);
});

// The newest post is a reply, so it starts an asynchronous lookup. A field of the next post fails while that lookup is pending.
test.each([
  [
    'a page that is too large',
    '{ publicTimeline { edges { node { inReplyTo { id } author { posts(first: 101) { edges { cursor } } } } } } }',
    {},
  ],
  ['a thread that is too short', '{ publicTimeline { edges { node { linesAbove { id } linesBelow(first: 0) { id } } } } }', {}],
  [
    'a condition that is null',
    'query ($on: Boolean = true) { publicTimeline { edges { node { inReplyTo { id } author { name @include(if: $on) } } } } }',
    { on: null },
  ],
])('returns an error, without an unhandled rejection, if each post selects %s', async (_, query, variables) => {
  const { id } = await system.createPost(reader.token, 'a question');
  const createReply = 'mutation ($id: ID!) { createPost(input: { text: "an answer", inReplyTo: $id }) { post { id } } }';
  await system.gql(createReply, { id }, reader.token);
  const responses: Awaited<ReturnType<System['request']>>[] = [];
  const unhandled = await unhandledRejections(async () => {
    for (let time = 0; time < 4; time += 1) responses.push(await system.request(query, variables));
  });
  expect(unhandled).toEqual([]);
  for (const rejected of responses) expect([rejected.data, codes(rejected)[0]]).toEqual([null, 'BAD_USER_INPUT']);
});
