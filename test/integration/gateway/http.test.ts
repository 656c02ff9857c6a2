import { once } from 'node:events';
import type { Server } from 'node:http';
import { connect, type Socket } from 'node:net';
import { isPrivateClient } from '../../../src/gateway/http/local-client.ts';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { createGateway } from '../../../src/gateway/http/server.ts';
import { createSchema } from '../../../src/gateway/graphql/schema.ts';
import { limits } from '../../../src/config/limits.ts';
import { createManualClock } from '../../support/manual-clock.ts';
import { graphiqlScriptOf } from '../../support/graphiql-script.ts';
import { eventually } from '../../support/wait-for.ts';
import { startSystem, type System } from './system.ts';
import { compilation } from '../../../src/gateway/graphql/compiled-operations.ts';
import { networkApi } from '../../support/network-api.ts';
import { networkRoutes } from '../../../src/api/routes.ts';
import { memoryAfterCollection } from '../../support/heap.ts';

let system: System;
beforeAll(async () => (system = await startSystem()));
afterAll(() => system?.stop());

const badInput = (message: string, location: object = {}) => ({
  errors: [{ message, ...location, extensions: { code: 'BAD_USER_INPUT' } }],
});
const json = (body: unknown) => JSON.stringify(body);

describe('a malformed request', () => {
  test.each([
    ['no JSON', '{ "query": ', 'The body is not JSON.'],
    ['nothing', '', 'The body is empty. Send a JSON object with a "query".'],
    ['a text', '"{ viewer { id } }"', 'The request must be a JSON object with a "query", or an array of such objects.'],
    ['null', 'null', 'The request must be a JSON object with a "query", or an array of such objects.'],
    ['no query', '{}', '"query" must be a string that contains a GraphQL document.'],
    ['a query that is not a string', '{ "query": 7 }', '"query" must be a string that contains a GraphQL document.'],
    ['an empty query', '{ "query": "" }', '"query" must be a string that contains a GraphQL document.'],
    ['variables that are a list', '{ "query": "{ viewer { id } }", "variables": [] }', '"variables" must be a JSON object.'],
    ['variables that are a string', '{ "query": "{ viewer { id } }", "variables": "{}" }', '"variables" must be a JSON object.'],
    ['an operation that is a number', '{ "query": "{ viewer { id } }", "operationName": 1 }', '"operationName" must be a string.'],
    [
      'a poisoned prototype',
      '{ "query": "{ viewer { id } }", "__proto__": { "x": 1 } }',
      'The body has a key that could cause prototype pollution: "__proto__" or "constructor.prototype". Use another key.',
    ],
    ['an empty batch', '[]', 'A batch must contain at least one operation.'],
  ])('is rejected: %s', async (_, body, message) => {
    const response = await system.post(body);
    expect({ status: response.status, body: response.body }).toEqual({ status: 400, body: badInput(message) });
  });

  test('is rejected if its body is not UTF-8', async () => {
    const response = await system.post(Buffer.from('{"query":"{ user(handle: \\"\xff\\") { id } }"}', 'latin1'));
    expect(response).toMatchObject({ status: 400, body: badInput('The body is not UTF-8.') });
  });

  test.each(['text/plain', 'application/x-www-form-urlencoded', 'multipart/form-data; boundary=x', 'application/graphql'])(
    'is rejected if its content type is %s, which a cross-origin page could send',
    async (type) => {
      const response = await system.post(json({ query: 'mutation { logout { userErrors { code } } }' }), { 'content-type': type });
      expect(response).toMatchObject({ status: 415, body: badInput('Send JSON, with the header "Content-Type: application/json".') });
    },
  );

  test('gets 404 for an unknown path', async () => {
    const response = await fetch(`${system.url}/graphqll`, { method: 'POST' });
    expect([response.status, await response.json()]).toEqual([404, badInput('Not found. The GraphQL endpoint is /graphql.')]);
  });

  test.each(['/%zz', '/graphql/%c3%28'])('is rejected for the invalid path %s', async (path) => {
    const response = await fetch(`${system.url}${path}`);
    expect([response.status, await response.json()]).toEqual([400, badInput('The request is malformed.')]);
    expect(response.headers.get('x-content-type-options')).toBe('nosniff');
  });

  test('gets 413 if its body is too large', async () => {
    const response = await system.post(json({ query: `{ viewer { id } } #${'x'.repeat(200_000)}` }));
    expect(response).toMatchObject({ status: 413, body: badInput('The request is too large. The limit is 131072 bytes.') });
  });

  test('closes the connection if it is not HTTP', async () => {
    const responseText = await new Promise<string>((resolve, reject) => {
      const socket = connect(Number(new URL(system.url).port), '127.0.0.1', () => socket.end('nonsense\r\n\r\n'));
      let text = '';
      socket.on('data', (data) => (text += data.toString()));
      socket.on('close', () => resolve(text));
      socket.on('error', reject);
    });
    expect(responseText).toMatch(/^HTTP\/1.1 400 Bad Request/);
  });
});

describe('an invalid document', () => {
  test.each([
    ['syntax', { query: '{ viewer { ' }, 'Syntax Error: Expected Name, found <EOF>.', { locations: [{ line: 1, column: 12 }] }],
    [
      'an unknown field',
      { query: '{ password }' },
      'Cannot query field "password" on type "Query".',
      { locations: [{ line: 1, column: 3 }] },
    ],
    [
      'a wrong type',
      { query: '{ user(handle: 7) { id } }' },
      'String cannot represent a non string value: 7',
      { locations: [{ line: 1, column: 16 }] },
    ],
    [
      'a variable of the wrong type',
      { query: 'query ($handle: String!) { user(handle: $handle) { id } }', variables: { handle: ['ada'] } },
      'Variable "$handle" has invalid value: String cannot represent a non string value.',
      { locations: [{ line: 1, column: 8 }] },
    ],
    [
      'a variable that is missing',
      { query: 'query ($handle: String!) { user(handle: $handle) { id } }' },
      'Variable "$handle" has invalid value: Expected a value of non-null type "String!" to be provided.',
      { locations: [{ line: 1, column: 8 }] },
    ],
    [
      'an unknown field of an input',
      {
        query: 'mutation ($input: LoginInput!) { login(input: $input) { token } }',
        variables: { input: { handle: 'a', password: 'b', admin: true } },
      },
      'Variable "$input" has invalid value: Expected value of type "LoginInput" not to include unknown field "admin".',
      { locations: [{ line: 1, column: 11 }] },
    ],
    [
      'two operations and no name',
      { query: 'query A { viewer { id } } query B { viewer { id } }' },
      'Must provide operation name if query contains multiple operations.',
      {},
    ],
    ['an unknown operation', { query: 'query A { viewer { id } }', operationName: 'B' }, 'Unknown operation named "B".', {}],
    [
      'a syntax tree in JSON',
      { query: '{"kind":"Document","definitions":[]}' },
      'Syntax Error: Expected Name, found String "kind".',
      { locations: [{ line: 1, column: 2 }] },
    ],
  ])('always gets the same error: %s', async (_, body, message, location) => {
    for (let time = 0; time < 4; time++) {
      const response = await system.post(json(body));
      expect({ status: response.status, body: response.body }).toEqual({ status: 400, body: badInput(message, location) });
    }
  });

  test.each([
    [{ handle: 7, password: 'my secret' }, ' at .handle: String cannot represent a non string value.'],
    [{ password: 'my secret' }, ': Expected value of type "RegisterInput" to include required field "handle".'],
    [{ handle: 'a', pasword: 'my secret' }, ': Expected value of type "RegisterInput" to include required field "password".'],
    [{ handle: 'a', password: ['my; secret: 1'] }, ' at .password: String cannot represent a non string value.'],
    ['my secret', ': Expected value of type "RegisterInput" to be an object.'],
  ])('never has its password echoed in the error: %j', async (input, what) => {
    const query = 'mutation ($input: RegisterInput!) { register(input: $input) { token } }';
    const response = await system.post(json({ query, variables: { input } }));
    expect(response.status).toBe(400);
    expect((response.body as { errors: unknown[] }).errors[0]).toMatchObject({ message: `Variable "$input" has invalid value${what}` });
    expect(json(response.body)).not.toContain('secret');
  });

  test.each(['password: "my secret"', 'handle: "a", password: "my secret", admin: true'])(
    'never has a password in the document echoed in the error: %s',
    async (fields) => {
      const response = await system.post(json({ query: `mutation { login(input: { ${fields} }) { token } }` }));
      expect([response.status, json(response.body)]).toEqual([400, expect.not.stringContaining('secret')]);
    },
  );

  test('explains that a subscription needs a WebSocket', async () => {
    const response = await system.post(json({ query: 'subscription { homeTimeline { cursor } }' }));
    expect({ status: response.status, body: response.body }).toEqual({
      status: 400,
      body: badInput('Subscriptions require a WebSocket connection with the graphql-transport-ws protocol.'),
    });
  });
});

describe('limits', () => {
  const tooComplex = async (body: unknown) => {
    const response = await system.post(json(body));
    return [
      response.status,
      (response.body as { errors: { extensions: object; message: string }[] }).errors.map(({ extensions, message }) => [
        extensions,
        message,
      ]),
    ];
  };
  const code = { code: 'QUERY_TOO_COMPLEX' };

  test('bound depth, aliases, tokens, bytes and complexity', async () => {
    const deep = `{ viewer { ${'posts { edges { node { author { '.repeat(3)} id ${'} } } } '.repeat(3)} } }`;
    expect(await tooComplex({ query: deep })).toEqual([
      400,
      [[code, 'Fields can be nested at most 12 levels deep. This document has 14 levels.']],
    ]);
    const aliases = Array.from({ length: 2_000 }, (_, index) => `a${index}:id`).join(' ');
    expect(await tooComplex({ query: `{ viewer { ${aliases} } }` })).toEqual([400, [[code, 'A document can have at most 1000 tokens.']]]);
    expect(await tooComplex({ query: `{ viewer { ${aliases.slice(0, 250)} } }` })).toEqual([
      400,
      [[code, expect.stringMatching(/^A document can have at most 30 aliases. This one has \d+\.$/)]],
    ]);
    expect(await tooComplex({ query: `{ viewer { id } } #${'x'.repeat(40_000)}` })).toEqual([
      400,
      [[code, 'A document can have at most 32768 bytes.']],
    ]);
    const nested =
      'query ($n: Int) { viewer { followers(first: $n) { edges { node { following(first: $n) { edges { node { id } } } } } } } }';
    expect(await tooComplex({ query: nested, variables: { n: 100 } })).toEqual([
      400,
      [[code, 'The query complexity is 35251, and the limit is 20000. Request smaller pages or fewer fields.']],
    ]);
    expect((await system.post(json({ query: nested, variables: { n: 5 } }))).status).toBe(200);
  });

  test('bound the size and the total complexity of a batch', async () => {
    const viewer = { query: '{ viewer { id } }' };
    expect(await system.post(json(Array(10).fill(viewer)))).toMatchObject({
      status: 200,
      body: Array(10).fill({ data: { viewer: null } }),
    });
    expect(await tooComplex(Array(11).fill(viewer))).toEqual([400, [[code, 'A batch can have at most 10 operations. This one has 11.']]]);
    const large = {
      query:
        '{ publicTimeline(first: 100) { edges { node { id text createdAt author { id handle name bio createdAt postCount followerCount followingCount a: id b: id c: id d: id e: id f: id g: id h: id i: id j: id k: id l: id m: id n: id o: id p: id q: id r: id s: id t: id u: id v: id } } } } }',
    };
    const { body } = await system.post(json(Array(8).fill(large)));
    const outcomes = (body as { data?: object; errors?: { extensions: object }[] }[]).map(({ data, errors }) =>
      data ? 'answered' : errors?.[0]?.extensions,
    );
    expect(outcomes.filter((outcome) => outcome === 'answered').length).toBeGreaterThan(2);
    expect(outcomes.at(-1)).toEqual(code);
  });

  test('a batch executes in order, and an invalid operation does not affect the others', async () => {
    const { token } = await system.register('batcher');
    const post = (text: string) => ({
      query: 'mutation ($text: String!) { createPost(input: { text: $text }) { post { text author { postCount } } } }',
      variables: { text },
    });
    const response = await fetch(`${system.url}/graphql`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
      body: json([post('one'), { query: '{ nonsense }' }, 7, post('two')]),
    });
    expect([response.status, await response.json()]).toMatchObject([
      200,
      [
        { data: { createPost: { post: { text: 'one', author: { postCount: 1 } } } } },
        { errors: [{ message: 'Cannot query field "nonsense" on type "Query".' }] },
        { errors: [{ message: 'The request must be a JSON object with a "query", or an array of such objects.' }] },
        { data: { createPost: { post: { text: 'two', author: { postCount: 2 } } } } },
      ],
    ]);
  });

  test('allow introspection, but not thirty times in one request', async () => {
    const { getIntrospectionQuery } = await import('graphql');
    for (let time = 0; time < 4; time++) expect((await system.gql(getIntrospectionQuery())).__schema.types.length).toBeGreaterThan(30);
    const often = Array.from({ length: 30 }, (_, index) => `a${index}: __schema { types { name description } }`).join(' ');
    expect(await tooComplex({ query: `{ ${often} }` })).toEqual([
      400,
      [[code, expect.stringMatching(/^The query complexity is 15\d{4}, and/)]],
    ]);
    const batch = await system.post(json(Array(10).fill({ query: getIntrospectionQuery() })));
    expect((batch.body as { data?: object }[]).filter(({ data }) => data).length).toBeLessThan(4);
  });

  test('prevent large documents from being compiled, without changing their results or errors', async () => {
    const { token } = await system.register('large_asker');
    const user = 'id handle name bio createdAt postCount followerCount followingCount viewerFollows followsViewer';
    const query = `query ($handle: String!) { home: homeTimeline(first: -1) { edges { cursor } }
      ${Array.from({ length: 25 }, (_, index) => `a${index}: user(handle: $handle) { ...u }`).join(' ')} } fragment u on User { ${user} }`;
    const send = (variables: object) =>
      system.request(query.replace('home: homeTimeline(first: -1) { edges { cursor } }', ''), variables, token);
    for (let time = 0; time < 4; time++) {
      const { data, errors } = await send({ handle: 'large_asker' });
      expect([errors, Object.keys(data).length, data.a7.handle]).toEqual([[], 25, 'large_asker']);
      expect(await send({})).toMatchObject({
        status: 400,
        errors: [{ message: 'Variable "$handle" has invalid value: Expected a value of non-null type "String!" to be provided.' }],
      });
      expect((await system.request(query, { handle: 'large_asker' }, token)).errors).toMatchObject([
        { message: '"first" must be from 0 to 100, not -1.', path: ['home'], extensions: { code: 'BAD_USER_INPUT' } },
      ]);
    }
    const wrong = await system.request(query.replace('bio', 'salary'), { handle: 'large_asker' }, token);
    expect(wrong).toMatchObject({ status: 400, errors: [{ message: 'Cannot query field "salary" on type "User".' }] });
  });
});

describe('a frequent document, once it is compiled', () => {
  const page = 'pageInfo { hasNextPage hasPreviousPage startCursor endCursor position }';
  const post = 'id text createdAt author { id handle }';
  const person = 'id handle name bio createdAt postCount followerCount followingCount viewerFollows followsViewer';
  test.each([
    `cluster { nodes { id roles startedAt lastSeenAt shards activeActors commandsPerSecond } shardCount transport eventLog
       projections { name position lagEvents eventsPerSecond rebuilding stoppedBy } }`,
    `statistics { amount elapsedSeconds speed runs(first: 3) { ${page} edges { cursor node {
       id label startedAt endedAt amount elapsedSeconds speed byType { type amount perSecond peakPerSecond } } } } }`,
    `viewer { ${person} posts(first: 3) { ${page} edges { cursor node { ${post} } } } }`,
    `user(handle: "often") { followers(first: 3) { ${page} edges { cursor followedAt node { id } } } following(first: 3) { edges { node { id } } } }`,
    `homeTimeline(first: 3) { ${page} edges { cursor node { ${post} } } }`,
    `publicTimeline(first: 3) { ${page} edges { cursor node { ${post} } } }`,
  ])('still resolves every field: %s', async (fields) => {
    const { token } = await system.register(`often_${fields.length}`);
    for (let time = 0; time < compilation.after + 2; time++) expect((await system.request(`{ ${fields} }`, {}, token)).errors).toEqual([]);
  });
});

test('invalid variables produce the same errors before and after compilation, limited to fifty', async () => {
  const query = 'mutation ($words: [String!]!) { launchTracker(input: { track: $words }) { userErrors { code } } }';
  const responses = new Set<string>();
  for (let time = 0; time < compilation.after + 2; time++) {
    const response = await system.post(json({ query, variables: { words: Array(2_000).fill(7) } }));
    expect([response.status, (response.body as { errors: object[] }).errors.length]).toEqual([400, 51]);
    responses.add(json(response.body));
  }
  expect(responses.size).toBe(1);
});

describe('a variable with a default', () => {
  const often = Array.from({ length: compilation.after + 2 });

  test('can be omitted, even if it is non-null and the document is compiled', async () => {
    const query =
      'query ($first: Int! = 7, $handle: String! = "nobody_at_all") { publicTimeline(first: $first) { edges { cursor } } user(handle: $handle) { id } }';
    for (const _ of often) {
      expect((await system.post(json({ query, variables: { handle: 'nobody_else' } }))).body).toMatchObject({ data: { user: null } });
      expect((await system.post(json({ query }))).body).toMatchObject({ data: { user: null } });
      expect((await system.post(json({ query, variables: { first: null } }))).status).toBe(400);
    }
  });

  test.each(['toString', '__proto__'])('can be named after a property of Object.prototype: %s', async (name) => {
    const query = `query ($${name}: Int = 0) { publicTimeline(first: $${name}) { edges { cursor } } }`;
    for (const _ of often) expect((await system.post(json({ query }))).body).toEqual({ data: { publicTimeline: { edges: [] } } });
  });

  test('causes BAD_USER_INPUT if it is null in a non-null position', async () => {
    const { token } = await system.register('null_giver');
    const query = 'mutation ($text: String = "") { createPost(input: { text: $text }) { userErrors { code } } }';
    for (const _ of often) {
      expect((await system.request(query, {}, token)).data).toEqual({ createPost: { userErrors: [{ code: 'post-empty' }] } });
      expect((await system.request(query, { text: null }, token)).errors).toMatchObject([{ extensions: { code: 'BAD_USER_INPUT' } }]);
    }
  });
});

describe('operationName', () => {
  test('selects the operation on every request', async () => {
    const query = 'query A { a: viewer { id } } query B { b: viewer { id } }';
    for (const operationName of ['A', 'B', 'A', 'B', 'B', 'A']) {
      const response = await system.post(json({ query, operationName }));
      expect(response.body).toEqual({ data: operationName === 'A' ? { a: null } : { b: null } });
    }
  });

  test.each(['B', '-', 'é'])('must exist, even in a compiled document: %s', async (operationName) => {
    const query = `query A ($n: Int = 100) { publicTimeline(first: $n) { edges { node { author { posts(first: $n) { edges { node { author { id handle } } } } } } } } }
      # ${operationName}`;
    for (let time = 0; time < compilation.after + 2; time++) {
      expect((await system.post(json({ query, variables: { n: 1 } }))).body).toMatchObject({ data: { publicTimeline: {} } });
    }
    expect((await system.post(json({ query }))).body).toMatchObject({ errors: [{ extensions: { code: 'QUERY_TOO_COMPLEX' } }] });
    const response = await system.post(json({ query, operationName }));
    expect(response).toMatchObject({ status: 400, body: badInput(`Unknown operation named "${operationName}".`) });
  });
});

describe('the HTTP server', () => {
  test('serves health checks and metrics', async () => {
    expect(await (await fetch(`${system.url}/healthz`)).json()).toEqual({ status: 'ok' });
    const ready = await fetch(`${system.url}/readyz`);
    expect([ready.status, await ready.json()]).toEqual([200, { status: 'ready' }]);
    const metrics = await (await fetch(`${system.url}/metrics`)).text();
    expect(metrics).toMatch(/starling_http_request_seconds_count\{route="\/graphql",status="400"\} \d+/);
    expect(metrics).toMatch(/starling_graphql_errors_total\{code="QUERY_TOO_COMPLEX"\} \d+/);
  });

  test('keeps the metrics from clients behind a proxy', async () => {
    const response = await fetch(`${system.url}/metrics`, { headers: { 'x-forwarded-for': '10.0.0.7' } });
    expect([response.status, await response.text()]).toEqual([403, expect.stringContaining('--metrics-port')]);
  });

  test.for([
    ['10.0.0.7', '10.0.0.2:8080', true],
    ['::ffff:127.0.0.1', 'localhost:8080', true],
    ['127.0.0.1', 'Example.org', false],
    ['8.8.8.8', '10.0.0.2:8080', false],
    ['::ffff:8.8.8.8', 'localhost', false],
  ] as const)('counts %s, which asks for the host %s, as a private client: %s', ([remoteAddress, host, isPrivate]) => {
    const request = { headers: { host }, socket: { remoteAddress } as Socket };
    expect(isPrivateClient(request, { publicUrl: 'https://example.org' })).toBe(isPrivate);
  });

  test('serves health checks and metrics only at their exact paths, so that a proxy can block them', async () => {
    for (const path of ['/%6detrics', '/metric%73', '/%72eadyz', '/healthz%23x', '//metrics'])
      expect((await fetch(`${system.url}${path}`)).status, path).toBe(404);
    expect((await fetch(`${system.url}/readyz?by=balancer`)).status).toBe(200);
    const client = connect({ host: '127.0.0.1', port: Number(new URL(system.url).port) });
    client.end('GET /metrics#x HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n');
    expect((await client.setEncoding('utf8').toArray()).join('')).toMatch(/^HTTP\/1.1 404/);
  });

  test('reports why a lagging node is not ready', async () => {
    const details = { projections: { network: { behindBy: 7 } } };
    const gateway = await createGateway(system.services, {
      schema: createSchema(networkApi),
      ready: async () => ({ ready: false, details }),
    });
    const { url } = await gateway.listen({ host: '127.0.0.1', port: 0 });
    const response = await fetch(`${url}/readyz`);
    expect([response.status, await response.json()]).toEqual([503, { status: 'not ready', ...details }]);
    await gateway.close();
  });

  test('explains what to do if its port is in use', async () => {
    const gateway = await createGateway(system.services, {
      schema: createSchema(networkApi),
      ready: async () => ({ ready: true, details: {} }),
    });
    const port = Number(new URL(system.url).port);
    await expect(gateway.listen({ host: '127.0.0.1', port })).rejects.toThrow(
      `Port ${port} on 127.0.0.1 is already in use. Choose another port, or stop the program that is using it.`,
    );
    await gateway.close();
  });

  test('serves GraphiQL without external resources', async () => {
    const response = await fetch(`${system.url}/graphiql`);
    expect(response.status).toBe(200);
    const policy = response.headers.get('content-security-policy')!;
    expect(policy).toMatch(/^default-src 'none'; script-src 'self'; /);
    const page = await response.text();
    const linked = [...page.matchAll(/(?:src|href)="\.\/(graphiql\/[^"]+)"/g)].map(([, path]) => path);
    expect(linked).toEqual(expect.arrayContaining([expect.stringMatching(/\.js$/), expect.stringMatching(/\.css$/)]));
    expect(page).not.toMatch(/(?:src|href)="(?:https?:|\/)/);
    for (const path of linked) {
      const file = await fetch(`${system.url}/${path}`);
      expect([path, file.status, (await file.arrayBuffer()).byteLength > 0]).toEqual([path, 200, true]);
    }
  });

  test('sends security headers', async () => {
    const { headers } = await system.post(json({ query: '{ viewer { id } }' }));
    expect(Object.fromEntries(headers)).toMatchObject({
      'content-type': 'application/json; charset=utf-8',
      'cache-control': 'no-store',
      'x-content-type-options': 'nosniff',
      'x-frame-options': 'DENY',
      'referrer-policy': 'no-referrer',
    });
  });
});

test('sets timeouts for slow requests and unread responses', async () => {
  let timeouts: object = {};
  const gateway = await createGateway(system.services, {
    schema: createSchema(networkApi),
    ready: async () => ({ ready: true, details: {} }),
    attach: ({ headersTimeout, requestTimeout, keepAliveTimeout, timeout, maxConnections }) => {
      timeouts = { headersTimeout, requestTimeout, keepAliveTimeout, timeout, bounded: maxConnections > 0 };
      return { close: async () => undefined };
    },
  });
  expect(timeouts).toEqual({
    headersTimeout: 10_000,
    requestTimeout: 21_600_000,
    keepAliveTimeout: 72_000,
    timeout: 120_000,
    bounded: true,
  });
  await gateway.close();
});

test('closes a connection whose client does not read the response', async () => {
  let httpServer: Server | undefined;
  const gateway = await createGateway(system.services, {
    routes: networkRoutes(system.services),
    schema: createSchema(networkApi),
    ready: async () => ({ ready: true, details: {} }),
    attach(server) {
      // Shorten the two-minute timeout for this test.
      expect(server.timeout).toBe(limits.connectionSilentMs);
      server.timeout = 100;
      httpServer = server;
      return { close: async () => undefined };
    },
  });
  const { port } = await gateway.listen({ host: '127.0.0.1', port: 0 });
  const script = await graphiqlScriptOf(system.url);
  const accepted = once(httpServer!, 'connection');
  const client = connect(port, '127.0.0.1').pause();
  await accepted;
  // The responses exceed the kernel's socket buffers.
  client.write(`GET /${script} HTTP/1.1\r\nHost: x\r\n\r\n`.repeat(50));
  const connections = () => new Promise((resolve) => httpServer!.getConnections((_, count) => resolve(count)));
  await eventually(async () => (await connections()) === 0, 'the client is cut off');
  client.destroy();
  await gateway.close();
});

test('reads a body of one-byte chunks with little memory', async () => {
  let received = () => 0;
  const gateway = await createGateway(system.services, {
    schema: createSchema(networkApi),
    ready: async () => ({ ready: true, details: {} }),
    attach(server) {
      server.on('connection', (socket) => (received = () => socket.bytesRead));
      return { close: async () => undefined };
    },
  });
  const { port } = await gateway.listen({ host: '127.0.0.1', port: 0 });
  const body = json({ query: `{ viewer { id } }`, padding: 'x'.repeat(100_000) });
  const chunks = [...body].map((byte) => `1\r\n${byte}\r\n`).join('');
  const head =
    'POST /graphql HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\nConnection: close\r\n\r\n';
  const client = connect(port, '127.0.0.1');
  const before = memoryAfterCollection().heapUsed;
  client.write(head + chunks);
  await eventually(() => received() === head.length + chunks.length, 'the gateway has read the chunks');
  const usedBytes = memoryAfterCollection().heapUsed - before;
  const response = readAll(client);
  client.write('0\r\n\r\n');
  expect(await response).toMatch(/^HTTP\/1.1 200 OK[^]*\{"data":\{"viewer":null\}\}/);
  // Storing each chunk separately would take about 20 MB of heap.
  expect(usedBytes).toBeLessThan(8_000_000);
  await gateway.close();
});

async function readAll(stream: AsyncIterable<Buffer>): Promise<string> {
  let text = '';
  for await (const part of stream) text += part.toString();
  return text;
}

/** Starts a gateway whose `publicTimeline` blocks until `release` is called. */
async function startBlockingGateway() {
  let release: () => void = () => undefined;
  let onRequest: () => void = () => undefined;
  const begun = new Promise<void>((resolve) => (onRequest = resolve));
  const held = new Promise<void>((resolve) => (release = resolve));
  const services = {
    ...system.services,
    timelinePages: {
      ...system.services.timelinePages,
      public: async (...args: Parameters<System['services']['timelinePages']['public']>) => {
        onRequest();
        await held;
        return system.services.timelinePages.public(...args);
      },
    },
  };
  const gateway = await createGateway(services, { schema: createSchema(networkApi), ready: async () => ({ ready: true, details: {} }) });
  const { url, port } = await gateway.listen({ host: '127.0.0.1', port: 0 });
  return { gateway, url, port, begun, release };
}

test('a stopping gateway finishes the requests in flight', async () => {
  const { gateway, url, begun, release } = await startBlockingGateway();
  const response = fetch(`${url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: json({ query: '{ publicTimeline { edges { cursor } } }' }),
  });
  await begun;
  const closed = gateway.close();
  release();
  expect((await response).status).toBe(200);
  await closed;
  await expect(fetch(url)).rejects.toThrow();
});

test('a stopping gateway immediately reports that it is not ready, but accepts connections during the stop delay', async () => {
  const clock = createManualClock();
  const options = {
    schema: createSchema(networkApi),
    ready: async () => ({ ready: true, details: {} }),
    stopDelayMs: 10_000,
    keepAliveMs: 620_000,
  };
  let keepAlive = 0;
  const attach = ({ keepAliveTimeout }: Server) => {
    keepAlive = keepAliveTimeout;
    return { close: async () => undefined };
  };
  const gateway = await createGateway({ ...system.services, clock }, { ...options, attach });
  const { url } = await gateway.listen({ host: '127.0.0.1', port: 0 });
  const send = async (path: string) => (await fetch(`${url}${path}`, { headers: { connection: 'close' } })).status;
  expect([await send('/readyz'), keepAlive]).toEqual([200, 620_000]);
  const closed = gateway.close();
  expect([await send('/readyz'), await send('/healthz')]).toEqual([503, 200]);
  await clock.advance(10_000);
  await closed;
  await expect(send('/healthz')).rejects.toThrow();
});

test('a stopping gateway serves a further request on an open connection, and then closes it', async () => {
  const { gateway, url, port, begun, release } = await startBlockingGateway();
  const client = connect({ host: '127.0.0.1', port });
  const responses = client.setEncoding('utf8').toArray();
  const send = (query: string) => {
    const body = json({ query });
    client.write(`POST /graphql HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: ${body.length}\r\n\r\n${body}`);
  };
  send('{ publicTimeline { edges { cursor } } }');
  await begun;
  const closed = gateway.close();
  await expect
    .poll(() =>
      fetch(url).then(
        () => 'open',
        () => 'closed',
      ),
    )
    .toBe('closed');
  send('{ viewer { id } }');
  release();
  const text = (await responses).join('');
  expect(text.match(/HTTP\/1.1 \d+/g)).toEqual(['HTTP/1.1 200', 'HTTP/1.1 200']);
  expect(text).toContain('{"data":{"viewer":null}}');
  await closed;
});
