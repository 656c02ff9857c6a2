import { createClient } from 'graphql-ws';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { parseAccountKey, userIdOf } from '../../src/events/ids.ts';
import { formatPosition, parsePosition } from '../../src/events/position.ts';
import { register } from '../support/graphql-client.ts';
import { newApp } from '../support/oauth-app.ts';
import { namesOf, newTrace, postPath, postTraced, startTraceCollector, type TraceCollector } from '../support/trace-collector.ts';
import { eventually } from '../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';

// Everything that a client chooses contains "planted", and the last test searches all exports for it.

const origin = 'https://planted.example';
const serverKey = 'planted'.repeat(8);
const createPost = 'mutation PlantedName { plantedAlias: createPost(input: { text: "planted #planted" }) { position } }';

let collector: TraceCollector;
let system: WholeSystem;
let url: string;
let token: string;
let appToken: string;

beforeAll(async () => {
  collector = await startTraceCollector();
  for (const [name, value] of Object.entries(collector.env)) vi.stubEnv(name, value);
  system = await startWholeSystem({ origins: origin, rates: 'off', trustProxy: '127.0.0.1', serverKeys: serverKey }).finally(() =>
    vi.unstubAllEnvs(),
  );
  [url] = system.urls;
  ({ token } = await register(url, 'planted', 'planted password'));
  appToken = await (await newApp(url)).logIn(token);
});
afterAll(async () => {
  await system?.stop();
  await collector?.stop();
});

const ask = (query: string, headers = {}) => postTraced(`${url}/graphql`, { query }, token, headers);

/** Spans are exported in order, so all earlier ones have arrived once a new request's have. */
async function flush(): Promise<void> {
  await system.caughtUp();
  await collector.pathTo(await ask('{ __typename }'), 'query');
}

test("a mutation continues the client's trace up to the projection", async () => {
  const sent = await ask(createPost);
  const path = await collector.pathTo(sent, 'project network');
  expect(namesOf(path)).toEqual(['POST /graphql', 'mutation createPost', ...postPath]);
  expect(path[0]!.attributes).toMatchObject({ 'http.request.method': 'POST', 'http.route': '/graphql', 'http.response.status_code': 200 });
  expect(path.at(-1)!.attributes['starling.commit']).toBe(parsePosition(sent.body.data.plantedAlias.position)!.commit);
});

test('REST and Mastodon requests are named after their routes', async () => {
  const rest = await postTraced(`${url}/rest/tweet/planted`, { tweet: 'planted' }, token);
  expect(namesOf(await collector.pathTo(rest, 'project network'))).toEqual(['POST /rest/tweet/:user_id', ...postPath]);
  const mastodon = await postTraced(`${url}/api/v1/statuses?planted=1`, { status: 'planted' }, appToken, { 'idempotency-key': 'planted' });
  expect(namesOf(await collector.pathTo(mastodon, 'project network'))).toEqual(['POST /api/v1/statuses', ...postPath]);
});

test('each WebSocket operation has its own trace, and a subscription records only its start', async () => {
  const client = createClient({
    url: `${url.replace('http', 'ws')}/graphql`,
    webSocketImpl: WebSocket,
    connectionParams: { authorization: `Bearer ${token}` },
  });
  onTestFinished(() => client.dispose());
  const [subscription, mutation, failure] = [newTrace(), newTrace(), newTrace()];
  const event = client
    .iterate({ query: 'subscription Planted { publicTimeline { node { text likeCount } } }', extensions: subscription })
    .next();
  await collector.pathTo(subscription, 'subscription publicTimeline');
  await flush();
  const atStart = collector.spansOf(subscription);
  await client.iterate({ query: createPost, extensions: mutation }).next();
  await event;
  expect(namesOf(await collector.pathTo(mutation, 'project network'))).toEqual(['mutation createPost', ...postPath]);
  await client.iterate({ query: '{ publicTimeline(after: "planted") { __typename } }', extensions: failure }).next();
  expect(await collector.pathTo(failure, 'query publicTimeline')).toMatchObject([
    { hasFailed: false, attributes: { 'starling.graphql.error_codes': ['CURSOR_INVALID'] } },
  ]);
  expect(collector.spansOf(subscription)).toEqual(atStart);
});

test('concurrent requests keep their own spans, and unsampled ones have none', async () => {
  const unsampled = newTrace({ sampled: false });
  const pairs = Array.from({ length: 40 }, () => Promise.all([ask(createPost), ask(createPost, { traceparent: unsampled.traceparent })]));
  const responses = await Promise.all(pairs);
  await flush();
  for (const [sent] of responses) {
    const spans = collector.spansOf(sent).filter(({ name }) => postPath.includes(name) && name !== 'request');
    const { commit } = parsePosition(sent.body.data.plantedAlias.position)!;
    expect(spans.map(({ attributes }) => attributes['starling.commit'])).toEqual([commit, commit, commit, commit]);
  }
  expect(collector.spansOf(unsampled)).toEqual([]);
});

test('a query shows its wait for atLeast and its SQL', async () => {
  const { position } = (await system.node.log.tail())!;
  const next = { ...position, commit: position.commit + 1, index: 0 };
  const reading = ask(
    `{ ...Planted } fragment Planted on Query { search(text: "planted", type: POSTS, atLeast: "${formatPosition(next)}") { edges { cursor } } }`,
  );
  await eventually(() => system.node.readSide!.caughtUp.hasWaiters('network'), 'the query is waiting');
  await ask(createPost);
  const path = await collector.pathTo(await reading, 'wait for projection');
  expect(path).toMatchObject([{}, { name: 'query search' }, { attributes: { 'starling.commit': next.commit } }]);
  expect(collector.spansOf(await reading).map(({ attributes }) => attributes['db.system.name'])).toContain('postgresql');
});

test('an internal error marks the span as failed, with the id of its log record', async () => {
  const run = (text: string) => system.node.readSide!.database.query({ text });
  await run('alter table starling.sessions add constraint planted check (false) not valid');
  const sent = await ask('mutation { login(input: { handle: "planted", password: "planted password" }) { token } }');
  await run('alter table starling.sessions drop constraint planted');
  const attributes = { 'error.type': 'INTERNAL', 'starling.error_id': sent.body.errors[0].extensions.errorId };
  expect(await collector.pathTo(sent, 'mutation login')).toMatchObject([{}, { hasFailed: true, attributes }]);
  expect(collector.spansOf(sent).map((span) => span.attributes['error.type'])).toContain('23514');
});

test('an invalid traceparent starts a new trace', async () => {
  expect((await ask('{ about { name } }', { traceparent: 'planted' })).status).toBe(200);
  await expect.poll(() => namesOf(collector.spans)).toContain('query about');
});

test.for(['/graphql', '/rest/user', '/api/v1/statuses'])('CORS allows traceparent for %s', async (path) => {
  const headers = { origin, 'access-control-request-method': 'POST', 'access-control-request-headers': 'traceparent' };
  const response = await fetch(`${url}${path}`, { method: 'OPTIONS', headers });
  expect(response.headers.get('access-control-allow-headers')).toBe('traceparent');
});

test('health checks, background work and a replay record nothing', async () => {
  await flush();
  const before = collector.spans.length;
  for (const path of ['healthz', 'readyz', 'metrics']) await (await fetch(`${url}/${path}`)).text();
  await system.runOperation({ job: 'replay', arguments: {} }, { signal: new AbortController().signal, report: () => undefined });
  await system.caughtUp();
  await collector.pathTo(await postTraced(`${url}/graphql`, { query: '{ __typename }' }), 'query');
  expect(namesOf(collector.spans.slice(before))).toEqual(['query', 'POST /graphql']);
});

test('no export contains personal data', async () => {
  const headers = { 'x-forwarded-for': '203.0.113.7', 'user-agent': 'planted', tracestate: 'a=planted', baggage: 'a=planted', origin };
  for (const query of [
    createPost,
    'planted {',
    '{ plantedField }',
    '{ user(handle: "planted") { id posts { edges { node { text } } } } }',
    'mutation { register(input: { handle: "planted", password: "planted password" }) { token } }',
    'mutation { createPost(input: { text: "planted", commandId: "planted" }) { position } }',
  ])
    await ask(query, headers);
  await postTraced(`${url}/graphql`, { query: 'mutation { ensureUser(input: { externalId: "planted" }) { created } }' }, serverKey);
  await collector.pathTo(await postTraced(`${url}/graphql`, { query: createPost }, serverKey, { 'starling-user': 'planted' }), 'append');
  for (const path of [
    '@planted',
    'planted',
    'api/planted',
    'api/v1/timelines/tag/planted',
    `api/v1/timelines/home?access_token=${appToken}`,
  ])
    await (await fetch(`${url}/${path}`, { headers })).text();
  await ask('mutation { deleteAccount(input: { password: "planted password" }) { position } }');
  await flush();

  const exported = collector.requests.map(({ body }) => body.toString()).join('\n');
  expect(exported).toContain('actor DeleteAccount');
  expect(exported.match(/.{0,80}(?:planted|https?:|\d+\.\d+\.\d+\.\d+|[0-9a-f]{8}-[0-9a-f]{4}-)/i)?.[0]).toBeUndefined();
  const userId = userIdOf(parseAccountKey('planted')!, system.node.log.namespace);
  expect([token, appToken, userId.replaceAll('-', '')].filter((secret) => exported.includes(secret))).toEqual([]);
});
