import { execFile } from 'node:child_process';
import { rm } from 'node:fs/promises';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { gql, gqlResponse, register } from '../support/graphql-client.ts';
import { subscribeLive } from '../support/live-entries.ts';
import { startStarling, type StarlingProcess } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

// An end-to-end journey through the built program, over HTTP and WebSocket.

const password = 'correct horse battery';
const createPost =
  'mutation ($text: String!) { createPost(input: { text: $text }) { post { id text author { handle } } position userErrors { code } } }';
const home = `query ($first: Int, $after: String, $last: Int, $before: String, $atLeast: Position) {
  homeTimeline(first: $first, after: $after, last: $last, before: $before, atLeast: $atLeast) {
    edges { cursor node { id text author { handle } } } pageInfo { hasNextPage hasPreviousPage startCursor endCursor position }
  }
}`;
const homeSubscription =
  'subscription ($after: String, $since: Position) { homeTimeline(after: $after, since: $since) { cursor node { id text } } }';

interface Edge {
  readonly cursor: string;
  readonly node: { readonly id: string; readonly text: string };
}

test('a new site supports posting, subscribing and logging out, and survives a restart and the loss of its database', async ({
  onTestFinished,
}) => {
  const dataDirectory = join(await tempDir('hour'), 'data');
  const port = await freePort();
  const start = () => startStarling({ dataDirectory, args: ['--port', String(port)] });
  let node: StarlingProcess = await start();
  onTestFinished(async () => void (await node.stop()));
  const request = (query: string, variables?: object, token?: string) => gql(node.url, query, variables, token);
  const texts = async (token: string, variables: object = {}) =>
    (await request(home, variables, token)).homeTimeline.edges.map((edge: Edge) => edge.node.text) as string[];
  const post = async (text: string, token: string) =>
    (await request(createPost, { text }, token)).createPost as { post: { id: string }; position: string };
  const follow = async (field: 'follow' | 'unfollow', handle: string, token: string) =>
    (
      await request(
        `mutation ($handle: String!) { ${field}(input: { handle: $handle }) { position userErrors { code } } }`,
        { handle },
        token,
      )
    )[field].position as string;
  const watch = (token: string, variables: Record<string, unknown> = {}) =>
    subscribeLive<Edge>(node.webSocketUrl, 'homeTimeline', { query: homeSubscription, variables }, token);
  const textsOf = (live: { entries: readonly Edge[] }) => live.entries.map((edge) => edge.node.text);

  // The query in the startup message works unchanged.
  const [line] = await eventually(() => /^ *curl .*$/m.exec(node.output()), 'a first query is printed');
  const { stdout } = await promisify(execFile)('sh', ['-c', line]);
  expect(JSON.parse(stdout)).toEqual({ data: { publicTimeline: { edges: [] } } });
  for (const path of ['/', '/healthz', '/readyz', '/metrics']) expect((await fetch(node.url + path)).status, path).toBe(200);

  const ada = await register(node.url, 'ada', password);
  const bob = await register(node.url, 'Bob', password);
  expect(await request('{ viewer { handle name postCount } }', {}, bob.token)).toEqual({
    viewer: { handle: 'bob', name: 'bob', postCount: 0 },
  });

  // Following adds earlier posts to the timeline, but sends no subscription events for them.
  const first = await post('hello, world', bob.token);
  expect(await texts(ada.token)).toEqual([]);
  // The connection can be established before the subscription has begun.
  const live = watch(ada.token, { since: first.position });
  await live.connected;
  const followed = await follow('follow', 'bob', ada.token);
  expect(await texts(ada.token, { atLeast: followed })).toEqual(['hello, world']);
  const second = await post('a push, please 🎉', bob.token);
  await post('to myself', ada.token);
  await eventually(() => live.entries.length >= 2, 'both posts are received');
  expect(textsOf(live)).toEqual(['a push, please 🎉', 'to myself']);
  expect(await texts(ada.token)).toEqual(['to myself', 'a push, please 🎉', 'hello, world']);

  // Deleting and unfollowing remove posts from the timeline.
  const deleted = await request(
    'mutation ($id: ID!) { deletePost(input: { id: $id }) { deletedId position } }',
    { id: second.post.id },
    bob.token,
  );
  expect(await texts(ada.token, { atLeast: deleted.deletePost.position })).toEqual(['to myself', 'hello, world']);
  expect((await gqlResponse(node.url, '{ post(id: "' + second.post.id + '") { id } }')).data).toEqual({ post: null });
  const unfollowed = await follow('unfollow', 'bob', ada.token);
  expect(await texts(ada.token, { atLeast: unfollowed })).toEqual(['to myself']);
  await post('nobody listens', bob.token);
  await follow('follow', 'bob', ada.token);
  await post('she is back', bob.token);
  await eventually(() => live.entries.length >= 3, 'the post after following again is received');
  expect(textsOf(live)).toEqual(['a push, please 🎉', 'to myself', 'she is back']);

  // Logging out invalidates the token and closes its socket within a second. Other sessions are unaffected.
  const { login } = await request('mutation ($input: LoginInput!) { login(input: $input) { token userErrors { code } } }', {
    input: { handle: 'ADA', password },
  });
  const other = watch(login.token);
  await other.connected;
  await request('mutation { logout { userErrors { code } } }', {}, login.token);
  await eventually(() => other.closed, 'the socket of the ended session is closed', 1_000);
  expect(other.closed).toMatchObject({ code: 4403 });
  const isRejected = async () =>
    (await gqlResponse(node.url, '{ viewer { id } }', {}, login.token)).errors[0]?.extensions?.code === 'UNAUTHENTICATED';
  await eventually(isRejected, 'the token is rejected', 1_000);
  expect(live.closed).toBeUndefined();

  // Statistics count the events by type.
  await eventually(async () => (await request('{ statistics { amount } }')).statistics.amount === 12, 'all twelve events are counted');
  const { statistics } = await request('{ statistics { runs { edges { node { endedAt byType { type amount } } } } } }');
  const [{ node: run }] = statistics.runs.edges;
  const amounts = run.byType.map(({ type, amount }: { type: string; amount: number }) => [type, amount]);
  expect(run.endedAt).toBeNull();
  expect(Object.fromEntries(amounts)).toEqual({
    UserRegistered: 2,
    PostCreated: 5,
    UserFollowed: 2,
    UserUnfollowed: 1,
    PostDeleted: 1,
    Private: 1,
  });

  // Cursors stay valid across a restart, and subscriptions can resume from a cursor or a position.
  const page = (await request(home, { first: 2 }, ada.token)).homeTimeline;
  const newest = page.pageInfo.startCursor as string;
  const position = page.pageInfo.position as string;
  expect(await node.stop()).toBe(0);
  await eventually(() => live.closed, 'the socket is closed');
  expect(live.closed).toMatchObject({ code: 1001 });
  node = await start();
  expect(await texts(ada.token, { first: 10, after: page.pageInfo.endCursor })).toEqual(['to myself', 'hello, world']);
  const missed = await post('while nobody watched', bob.token);
  const resumed = [watch(ada.token, { after: newest }), watch(ada.token, { since: position })];
  await eventually(() => resumed.every(({ entries }) => entries.length >= 1), 'the missed post is received');
  await post('and live again', bob.token);
  await eventually(() => resumed.every(({ entries }) => entries.length >= 2), 'live entries follow');
  for (const each of resumed) expect(textsOf(each)).toEqual(['while nobody watched', 'and live again']);
  expect(await texts(ada.token, { last: 10, before: newest })).toEqual(['and live again', 'while nobody watched']);

  // Accounts, passwords and timelines are rebuilt from the log. Sessions are lost.
  const before = await texts(ada.token, { atLeast: missed.position });
  const cursor = (await request(home, { first: 1 }, ada.token)).homeTimeline.pageInfo.endCursor as string;
  await node.stop();
  await rm(join(dataDirectory, 'postgres'), { recursive: true });
  node = await start();
  await eventually(async () => (await fetch(`${node.url}/readyz`)).status === 200, 'the read models are rebuilt');
  expect((await gqlResponse(node.url, '{ viewer { id } }', {}, ada.token)).errors[0]?.extensions?.code).toBe('UNAUTHENTICATED');
  const again = await request('mutation ($input: LoginInput!) { login(input: $input) { token userErrors { code } } }', {
    input: { handle: 'ada', password },
  });
  const wrong = await request('mutation ($input: LoginInput!) { login(input: $input) { token userErrors { code } } }', {
    input: { handle: 'ada', password: 'wrong horse' },
  });
  expect(wrong.login).toEqual({ token: null, userErrors: [{ code: 'wrong-credentials' }] });
  expect(await texts(again.login.token)).toEqual(before);
  expect(await texts(again.login.token, { first: 10, after: cursor })).toEqual(before.slice(1));
  expect((await request('{ user(handle: "bob") { id postCount followerCount } }')).user).toEqual({
    id: bob.userId,
    postCount: 5,
    followerCount: 1,
  });
  expect(first.post.id).toMatch(/^[0-9a-f-]{36}$/);
});

/** Finds a free port, so that the node can keep the same URL across restarts. */
async function freePort(): Promise<number> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  return port;
}
