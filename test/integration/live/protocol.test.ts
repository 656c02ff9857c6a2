import { once } from 'node:events';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { WebSocket } from 'ws';
import { Origins } from '../../../src/gateway/http/origins.ts';
import { limits } from '../../../src/config/limits.ts';
import { DatabaseUnavailable } from '../../../src/projections/postgres/database.ts';
import { userIdNumber } from '../../network/feeds/timelines/subscriptions/world.ts';
import { startLiveGateway, type LiveGateway } from './live-gateway.ts';
import { expectTiming } from '../../support/timing.ts';

let gateway: LiveGateway;
beforeEach(async () => {
  gateway = await startLiveGateway({ timings: { connectionInitMs: 60_000, pingMs: 60_000 } });
});
afterEach(() => gateway.close());

const viewer = userIdNumber(1);
const init = { type: 'connection_init', payload: { authorization: `Bearer token-${viewer}` } };
const subscribe = (id: string, query = 'subscription { homeTimeline { cursor } }', variables?: object) => ({
  id,
  type: 'subscribe',
  payload: { query, ...(variables ? { variables } : {}) },
});

async function waitForClose(socket: WebSocket): Promise<[number, string]> {
  const [code, reason] = (await once(socket, 'close')) as [number, Buffer];
  return [code, reason.toString()];
}

/** Opens a socket, sends the messages in order, and waits for `count` responses. */
async function exchange(
  messages: readonly (object | string)[],
  count: number,
): Promise<{ socket: WebSocket; responses: Record<string, unknown>[] }> {
  const socket = gateway.socket();
  const responses: Record<string, unknown>[] = [];
  const enough = new Promise<void>((resolve) => {
    socket.on('message', (data: Buffer) => {
      responses.push(JSON.parse(data.toString()));
      if (responses.length === count) resolve();
    });
  });
  await once(socket, 'open');
  for (const message of messages) {
    socket.send(typeof message === 'string' ? message : JSON.stringify(message));
    // A client must wait for connection_ack before it sends anything else.
    if (typeof message === 'object' && 'type' in message && message.type === 'connection_init' && messages.length > 1)
      await once(socket, 'message');
  }
  await enough;
  return { socket, responses };
}

async function closedAfter(...messages: readonly (object | string)[]): Promise<[number, string]> {
  const socket = gateway.socket();
  const closed = waitForClose(socket);
  await once(socket, 'open');
  for (const message of messages) socket.send(typeof message === 'string' ? message : JSON.stringify(message));
  return closed;
}

test.each([['not JSON'], ['{"type":"no such thing"}'], ['{"id":"1","type":"subscribe","payload":{}}'], ['[]'], ['null'], ['{}']])(
  'an invalid message closes with 4400: %s',
  async (message) => {
    expect(await closedAfter(message)).toEqual([4400, 'Invalid message received']);
  },
);

test('a binary message closes with 4400', async () => {
  const socket = gateway.socket();
  const closed = waitForClose(socket);
  await once(socket, 'open');
  socket.send(Buffer.from(JSON.stringify(init)), { binary: true });
  expect((await closed)[0]).toBe(4400);
});

test('subscribing before the acknowledgement closes with 4401', async () => {
  expect(await closedAfter(subscribe('1'))).toEqual([4401, 'Unauthorized']);
});

test.each([['Bearer token'], ['Bearer '], ['token-1'], [7], [{}], ['Bearer token-a b']])(
  'an invalid token closes with 4403: %s',
  async (authorization) => {
    expect(await closedAfter({ type: 'connection_init', payload: { authorization } })).toEqual([4403, 'Forbidden']);
  },
);

test('authenticating while the database is unavailable closes with 1013', async () => {
  const find = () => Promise.reject(new DatabaseUnavailable('gone for a moment'));
  Object.assign(gateway.sessions.sessions, { find });
  expect(await closedAfter(init)).toEqual([1013, 'OVERLOADED']);
});

test.each([['graphql-ws'], ['soap'], [null]])('an unsupported subprotocol closes with 4406: %s', async (protocol) => {
  expect((await waitForClose(gateway.socket(protocol)))[0]).toBe(4406);
});

test('a missing connection_init closes with 4408', async () => {
  // Only this test has a short timeout, which a busy machine would exceed in the others.
  await gateway.close();
  gateway = await startLiveGateway({ timings: { connectionInitMs: 150 } });
  expect(await closedAfter()).toEqual([4408, 'Connection initialisation timeout']);
});

test('an id that is in use closes with 4409', async () => {
  const { socket } = await exchange([init], 1);
  const closed = waitForClose(socket);
  socket.send(JSON.stringify(subscribe('a')));
  socket.send(JSON.stringify(subscribe('a')));
  expect(await closed).toEqual([4409, 'Subscriber for a already exists']);
});

test('a second connection_init closes with 4429', async () => {
  expect(await closedAfter(init, init)).toEqual([4429, 'Too many initialisation requests']);
});

test.each([
  [{ type: 'connection_ack' }],
  [{ id: '1', type: 'next', payload: { data: null } }],
  [{ id: '1', type: 'error', payload: [{ message: 'x' }] }],
])('a server-only message type closes with 4400: %j', async (message) => {
  expect(await closedAfter(init, message)).toEqual([4400, 'Invalid message received']);
});

test('an oversized message closes with 1009', async () => {
  expect((await closedAfter(JSON.stringify({ ...init, x: 'x'.repeat(limits.bodyBytesMax) })))[0]).toBe(1009);
});

test('a message with too many fragments closes with 1008', async () => {
  const { socket } = await exchange([init], 1);
  const closed = waitForClose(socket);
  for (let part = 0; part <= limits.messagePartsMax; part += 1) socket.send('x', { fin: false });
  expect((await closed)[0]).toBe(1008);
});

test('accepts a fragmented message', async () => {
  const socket = gateway.socket();
  await once(socket, 'open');
  const [...parts] = JSON.stringify(init);
  for (const [at, part] of parts.entries()) socket.send(part, { fin: at === parts.length - 1 });
  const [response] = (await once(socket, 'message')) as [Buffer];
  expect(JSON.parse(response.toString())).toEqual({ type: 'connection_ack' });
});

test('returns 404 for an unknown path', async () => {
  const { WebSocket } = await import('ws');
  const socket = new WebSocket(gateway.url.replace('/graphql', '/other'), 'graphql-transport-ws');
  const [error] = (await once(socket, 'error')) as [Error];
  expect(error.message).toBe('Unexpected server response: 404');
});

test('closes a rejected connection even if the client keeps it half open', async () => {
  const { connect } = await import('node:net');
  const { hostname, port } = new URL(gateway.url);
  const client = connect({ host: hostname, port: Number(port), allowHalfOpen: true });
  client.write('GET /other HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n');
  const [response] = (await once(client, 'data')) as [Buffer];
  expect(response.toString()).toMatch(/^HTTP\/1.1 404 /);
  await expect.poll(() => gateway.connections()).toBe(0);
  client.destroy();
});

test('serves requests to upgrade to another protocol as plain HTTP', async () => {
  const { Agent, request } = await import('node:http');
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  const post = (body: string) =>
    new Promise<string>((resolve, reject) => {
      const headers = { connection: 'Upgrade, HTTP2-Settings', upgrade: 'h2c', 'http2-settings': 'AAMAAABk', 'content-type': 'x/y' };
      const outgoing = request(gateway.url.replace('ws:', 'http:'), { method: 'POST', agent, headers }, (response) => {
        response
          .setEncoding('utf8')
          .toArray()
          .then((parts) => resolve(`${response.statusCode} ${parts.join('')}`), reject);
      });
      outgoing.on('error', reject);
      outgoing.end(body);
    });
  const long = 'x'.repeat(300_000);
  expect(await post('one')).toBe('200 POST /graphql x/y one');
  expect(await post(long)).toBe(`200 POST /graphql x/y ${long}`);
  agent.destroy();
  await expect.poll(() => gateway.connections()).toBe(0);
});

test('ending a session closes its sockets with 4403 and releases their resources', async () => {
  const { socket } = await exchange([init], 1);
  socket.send(JSON.stringify(subscribe('a')));
  const closed = waitForClose(socket);
  const began = performance.now();
  await gateway.sessions.sessions.end(`token-${viewer}`);
  expect(await closed).toEqual([4403, 'Forbidden']);
  expectTiming(performance.now() - began).toBeLessThan(1_000);
  await expect.poll(() => gateway.sessions.listening()).toBe(0);
  await expect.poll(async () => (await gateway.metricsText()).match(/subscribers\{field="homeTimeline"\} (\d+)/)?.[1] ?? '0').toBe('0');
});

test('shutting down closes sockets with 1001', async () => {
  const { socket } = await exchange([init], 1);
  const closed = waitForClose(socket);
  await gateway.closeSockets();
  expect(await closed).toEqual([1001, 'Going away']);
  const [late] = (await once(gateway.socket(), 'error')) as [Error];
  expect(late.message).toBe('Unexpected server response: 503');
});

test('rejects a WebSocket from an origin that is not allowed', async () => {
  const { WebSocket } = await import('ws');
  const strict = await startLiveGateway({ origins: new Origins({ origins: ['https://app.example.org'] }) });
  const open = (origin: string) => new WebSocket(strict.url, 'graphql-transport-ws', { origin });
  const [error] = (await once(open('https://example.com'), 'error')) as [Error];
  expect(error.message).toBe('Unexpected server response: 403');
  for (const origin of ['https://app.example.org', strict.url.replace(/^ws(.*)\/graphql$/, 'http$1')]) {
    const socket = open(origin);
    await once(socket, 'open');
    socket.terminate();
  }
  await strict.close();
});

test('responds to a ping message with a pong', async () => {
  const { responses } = await exchange([{ type: 'ping', payload: { a: 1 } }], 1);
  expect(responses).toEqual([{ type: 'pong', payload: { a: 1 } }]);
});

test('disconnects a client that does not respond to pings', async () => {
  const impatient = await startLiveGateway({ timings: { pingMs: 50 } });
  const { WebSocket } = await import('ws');
  const unresponsive = new WebSocket(impatient.url, 'graphql-transport-ws', { autoPong: false });
  const alive = impatient.socket();
  let pings = 0;
  alive.on('ping', () => (pings += 1));
  expect((await waitForClose(unresponsive))[0]).toBe(1006);
  await expect.poll(() => pings).toBeGreaterThan(3);
  expect(alive.readyState).toBe(alive.OPEN);
  await impatient.close();
});

// Responses to operations

async function responseTo(operation: object, as: object = init): Promise<unknown> {
  const { socket, responses } = await exchange([as, operation], 2);
  socket.terminate();
  return responses[1];
}

const failure = (code: string, message: unknown = expect.any(String)) => ({
  id: '1',
  type: 'error',
  payload: [expect.objectContaining({ message, extensions: expect.objectContaining({ code }) })],
});
const anonymous = { type: 'connection_init' };

test('without a session, homeTimeline is UNAUTHENTICATED and userTimeline works', async () => {
  expect(await responseTo(subscribe('1'), anonymous)).toMatchObject({
    payload: [{ message: expect.stringContaining('payload of connection_init'), extensions: { code: 'UNAUTHENTICATED' } }],
  });
  const received = responseTo(subscribe('1', 'subscription { userTimeline(handle: "U2") { node { text } } }'), anonymous);
  await expect.poll(() => gateway.world.counts.snapshots).toBe(1);
  await gateway.world.post(userIdNumber(2));
  expect(await received).toEqual({
    id: '1',
    type: 'next',
    payload: { data: { userTimeline: { node: { text: expect.stringMatching(/^text of/) } } } },
  });
});

test('an unknown handle is BAD_USER_INPUT', async () => {
  expect(await responseTo(subscribe('1', 'subscription { userTimeline(handle: "nobody") { cursor } }'))).toEqual(failure('BAD_USER_INPUT'));
  expect(await responseTo(subscribe('1', 'subscription { userTimeline(handle: "\u212Aelvin") { cursor } }'))).toEqual(
    failure('BAD_USER_INPUT'),
  );
});

test('validates cursors and positions', async () => {
  const query = 'subscription ($after: String, $since: Position) { homeTimeline(after: $after, since: $since) { cursor } }';
  const { formatPosition } = await import('../../../src/events/position.ts');
  const { formatCursor } = await import('../../../src/gateway/cursors.ts');
  const here = { logId: gateway.world.log.id, commit: 1, index: 0 };
  const elsewhere = { ...here, logId: '00000000-0000-4000-8000-000000000000' as never };
  const entry = '00000000-0000-7000-8000-000000000001';
  const response = (variables: object) => responseTo(subscribe('1', query, variables));
  expect(await response({ after: formatCursor('home', here, entry), since: formatPosition(here) })).toEqual(failure('BAD_USER_INPUT'));
  expect(await response({ after: formatCursor('public', here, entry) })).toEqual(failure('CURSOR_INVALID'));
  expect(await response({ after: formatCursor('home', elsewhere, entry) })).toEqual(failure('CURSOR_INVALID'));
  expect(await response({ after: 'nonsense' })).toEqual(failure('CURSOR_INVALID'));
  expect(await response({ since: formatPosition(elsewhere) })).toEqual(failure('CURSOR_INVALID'));
  expect(await response({ since: 'nonsense' })).toEqual(failure('BAD_USER_INPUT'));
});

test.each([[99], [60_001], [-1]])('throughput every %s ms is BAD_USER_INPUT', async (everyMs) => {
  expect(await responseTo(subscribe('1', `subscription { throughput(everyMs: ${everyMs}) { at } }`))).toEqual(failure('BAD_USER_INPUT'));
});

test('documents are validated and limited as over HTTP', async () => {
  expect(await responseTo(subscribe('1', 'subscription { homeTimeline { cursor '))).toEqual(
    failure('BAD_USER_INPUT', expect.stringMatching(/^Syntax Error/)),
  );
  expect(await responseTo(subscribe('1', 'subscription { homeTimeline { nothing } }'))).toEqual(
    failure('BAD_USER_INPUT', 'Cannot query field "nothing" on type "PostEdge".'),
  );
  expect(await responseTo(subscribe('1', 'subscription { homeTimeline { cursor } userTimeline(handle: "a") { cursor } }'))).toEqual(
    failure('BAD_USER_INPUT'),
  );
  const aliases = Array.from({ length: 2_000 }, (_, index) => `a${index}: cursor`).join(' ');
  expect(await responseTo(subscribe('1', `subscription { homeTimeline { ${aliases} } }`))).toEqual(failure('QUERY_TOO_COMPLEX'));
  expect(
    await responseTo(
      subscribe(
        '1',
        `query { user(handle: "a") { followers(first: 100) { edges { node { followers(first: 100) { edges { node { id posts(first: 100) { edges { cursor } } } } } } } } } }`,
      ),
    ),
  ).toEqual(failure('QUERY_TOO_COMPLEX'));
  const none = 'subscription ($no: Boolean = false) { homeTimeline @include(if: $no) { cursor } }';
  expect(await responseTo(subscribe('1', none))).toEqual(failure('BAD_USER_INPUT'));
  expect(await responseTo({ id: '1', type: 'subscribe', payload: { query: 'query A { __typename } query B { __typename }' } })).toEqual(
    failure('BAD_USER_INPUT'),
  );
});

test('limits the message size of subscriptions more strictly than that of queries', async () => {
  const padding = { nothing: 'x'.repeat(limits.subscribeBytesMax) };
  expect(await responseTo(subscribe('1', 'subscription { homeTimeline { cursor } }', padding))).toEqual(failure('QUERY_TOO_COMPLEX'));
  const result = await responseTo(
    subscribe('1', 'query ($handle: String!) { user(handle: $handle) { handle } }', { ...padding, handle: 'u2' }),
  );
  expect(result).toMatchObject({ id: '1', type: 'next' });
});

test('limits the token count of subscriptions more strictly than that of queries', async () => {
  const nested = (times: number, inner: string) => `${'... { '.repeat(times)}${inner}${' }'.repeat(times)}`;
  const fitting = Math.floor(limits.subscribeTokensMax / 3) - 3;
  expect(await responseTo(subscribe('1', `subscription { homeTimeline { ${nested(fitting + 3, 'cursor')} } }`))).toEqual(
    failure('QUERY_TOO_COMPLEX', expect.stringMatching(/^A subscription document can have at most 300 tokens. This one has 30\d\.$/)),
  );
  const { responses } = await exchange(
    [init, subscribe('1', `subscription { homeTimeline { ${nested(fitting, 'cursor')} } }`), { type: 'ping' }],
    2,
  );
  expect(responses).toEqual([expect.objectContaining({ type: 'connection_ack' }), { type: 'pong' }]);
  const result = await responseTo(subscribe('1', `{ user(handle: "u2") { ${nested(fitting + 3, 'handle')} } }`));
  expect(result).toMatchObject({ id: '1', type: 'next' });
});

test.each([
  'subscription { homeTimeline @skip(if: true) { cursor } }',
  'subscription { homeTimeline @include(if: true) { cursor } }',
  'subscription { ... @skip(if: true) { homeTimeline { cursor } } }',
  'subscription { ... { ...f @include(if: false) } } fragment f on Subscription { homeTimeline { cursor } }',
  'subscription { ...f } fragment f on Subscription { homeTimeline @skip(if: true) { cursor } }',
])('rejects @skip and @include on the root field of a subscription: %s', async (query) => {
  expect(await responseTo(subscribe('1', query))).toEqual(
    failure('BAD_USER_INPUT', 'Anonymous Subscription must not use `@skip` or `@include` directives in the top level selection.'),
  );
});

test('queries work over the WebSocket', async () => {
  const { responses } = await exchange([init, subscribe('1', '{ user(handle: "u2") { handle } }')], 3);
  expect(responses.slice(1)).toEqual([
    { id: '1', type: 'next', payload: { data: { user: { handle: expect.stringMatching(/^u/) } } } },
    { id: '1', type: 'complete' },
  ]);
});

test('limits the number of operations per connection', async () => {
  const many = Array.from({ length: limits.subscriptionsPerSocketMax + 1 }, (_, index) => subscribe(`${index}`));
  const { responses } = await exchange([init, ...many], 2);
  expect(responses[1]).toMatchObject({
    id: `${limits.subscriptionsPerSocketMax}`,
    type: 'error',
    payload: [{ extensions: { code: 'RATE_LIMITED' } }],
  });
});

test('sends no events after the client completes, and allows the id to be reused', async () => {
  const { socket, responses } = await exchange([init], 1);
  socket.send(JSON.stringify(subscribe('1')));
  await expect.poll(() => gateway.world.counts.snapshots).toBe(1);
  await gateway.world.post(viewer);
  await expect.poll(() => responses.length).toBe(2);
  socket.send(JSON.stringify({ id: '1', type: 'complete' }));
  socket.send(JSON.stringify(subscribe('1', '{ __typename }')));
  await expect.poll(() => responses.length).toBe(4);
  await gateway.world.post(viewer);
  socket.send(JSON.stringify({ type: 'ping' }));
  await expect.poll(() => responses.length).toBe(5);
  expect(responses.map(({ type }) => type)).toEqual(['connection_ack', 'next', 'next', 'complete', 'pong']);
});

test('counts canceled operations that are still starting toward the limit', async () => {
  let release: () => void = () => undefined;
  const held = new Promise<void>((resolve) => (release = resolve));
  const slow = await startLiveGateway({ beforeUserByHandle: () => held });
  const socket = slow.socket();
  const responses: { type: string }[] = [];
  socket.on('message', (data: Buffer) => responses.push(JSON.parse(data.toString())));
  await once(socket, 'open');
  socket.send(JSON.stringify({ type: 'connection_init' }));
  await expect.poll(() => responses.length).toBe(1);
  for (let number = 0; number <= limits.subscriptionsPerSocketMax; number++) {
    socket.send(JSON.stringify(subscribe('1', 'subscription { userTimeline(handle: "u2") { cursor } }')));
    socket.send(JSON.stringify({ id: '1', type: 'complete' }));
  }
  await expect.poll(() => responses.length).toBe(2);
  expect(responses[1]).toMatchObject({ id: '1', type: 'error', payload: [{ extensions: { code: 'RATE_LIMITED' } }] });
  release();
  await expect.poll(async () => (await slow.metricsText()).match(/subscribers\{field="userTimeline"\} (\d+)/)?.[1]).toBe('0');
  await slow.close();
});

test('an entry whose fields cannot be read ends the subscription, so that the last cursor resumes without a gap', async () => {
  let isUnavailable = false;
  const flaky = await startLiveGateway({
    beforeRelations: async () => {
      if (isUnavailable) throw new DatabaseUnavailable('gone for a moment');
    },
  });
  const client = flaky.client(viewer);
  const query = 'subscription ($after: String) { homeTimeline(after: $after) { cursor node { id author { viewerFollows } } } }';
  const listen = (after?: string) => {
    const received: { data: { homeTimeline: { cursor: string; node: { id: string } } } }[] = [];
    const ended = new Promise((resolve) => {
      client.subscribe(
        { query, variables: { after } },
        { next: (message) => received.push(message as never), error: resolve, complete: () => resolve('complete') },
      );
    });
    return { received, over: ended, ids: () => received.map(({ data }) => data.homeTimeline.node.id) };
  };
  const first = listen();
  await expect.poll(() => flaky.world.counts.snapshots).toBe(1);
  const shown = await flaky.world.post(viewer);
  await expect.poll(() => first.ids()).toEqual([shown]);
  isUnavailable = true;
  const missed = await flaky.world.post(viewer);
  expect(await first.over).toMatchObject([{ extensions: { code: 'OVERLOADED' } }]);
  isUnavailable = false;
  const second = listen(first.received[0]!.data.homeTimeline.cursor);
  const next = await flaky.world.post(viewer);
  await expect.poll(() => second.ids()).toEqual([missed, next]);
  expect(first.ids()).toEqual([shown]);
  await flaky.close();
});

test('an id that is reused before its first operation has started belongs only to the new operation', async () => {
  let release: () => void = () => undefined;
  const held = new Promise<void>((resolve) => (release = resolve));
  let lookups = 0;
  const slow = await startLiveGateway({
    async beforeUserByHandle(handle) {
      lookups += 1;
      if (handle === 'u2') await held;
    },
  });
  const socket = slow.socket();
  const responses: { type: string; payload?: unknown }[] = [];
  socket.on('message', (data: Buffer) => responses.push(JSON.parse(data.toString())));
  await once(socket, 'open');
  const send = (message: object) => socket.send(JSON.stringify(message));
  send({ type: 'connection_init' });
  await expect.poll(() => responses.length).toBe(1);
  const subscribeToUser = (handle: string) =>
    subscribe('1', `subscription { userTimeline(handle: "${handle}") { node { author { handle } } } }`);
  send(subscribeToUser('u2'));
  await expect.poll(() => lookups).toBe(1);
  send({ id: '1', type: 'complete' });
  send(subscribeToUser('u3'));
  await expect.poll(() => slow.world.counts.snapshots).toBe(1);
  release();
  // This round trip lets the released operation finish.
  send({ type: 'ping' });
  await expect.poll(() => responses.length).toBe(2);
  await slow.world.post(userIdNumber(2));
  await slow.world.post(userIdNumber(3));
  await expect.poll(() => responses.length).toBe(3);
  expect(responses.slice(1)).toEqual([
    { type: 'pong' },
    { id: '1', type: 'next', payload: { data: { userTimeline: { node: { author: { handle: 'u003' } } } } } },
  ]);
  socket.close();
  await expect.poll(async () => (await slow.metricsText()).match(/subscribers\{field="userTimeline"\} (\d+)/)?.[1]).toBe('0');
  await slow.close();
});
