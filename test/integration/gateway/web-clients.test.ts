import { createRequire } from 'node:module';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { createSchema } from '../../../src/gateway/graphql/schema.ts';
import { Origins } from '../../../src/gateway/http/origins.ts';
import { createGateway } from '../../../src/gateway/http/server.ts';
import type { Gateway } from '../../../src/gateway/http/server.ts';
import { limits } from '../../../src/config/limits.ts';
import { startSystem } from './system.ts';
import type { System } from './system.ts';
import { networkApi } from '../../support/network-api.ts';
import { networkRoutes } from '../../../src/api/routes.ts';

let system: System;
let gateway: Gateway;
let url: string;
beforeAll(async () => {
  system = await startSystem();
  gateway = await createGateway(system.services, {
    routes: networkRoutes(system.services),
    schema: createSchema(networkApi),
    ready: async () => ({ ready: true, details: {} }),
    origins: new Origins({ origins: ['https://app.example.org'] }),
  });
  ({ url } = await gateway.listen({ host: '127.0.0.1', port: 0 }));
});
afterAll(async () => {
  await gateway?.close();
  await system?.stop();
});

const ask = (path: string, init: RequestInit = {}, origin = 'https://app.example.org') =>
  fetch(`${url}${path}`, { method: 'POST', ...init, headers: { 'content-type': 'application/json', origin, ...init.headers } });

describe('a web page of an allowed origin', () => {
  test('may send what browsers ask about first', async () => {
    const asked = { 'access-control-request-method': 'POST', 'access-control-request-headers': 'authorization,content-type' };
    const answer = await fetch(`${url}/graphql`, { method: 'OPTIONS', headers: { origin: 'https://app.example.org', ...asked } });
    expect(answer.status).toBe(204);
    expect(Object.fromEntries(answer.headers)).toMatchObject({
      'access-control-allow-origin': 'https://app.example.org',
      'access-control-allow-methods': 'GET, POST, DELETE',
      'access-control-allow-headers': 'authorization,content-type',
      vary: 'Origin',
    });
  });

  test.each([
    ['an answer', 200, '/graphql', { body: '{"query":"{ viewer { id } }"}' }],
    ['a wrong document', 400, '/graphql', { body: '{"query":"{ nothing }"}' }],
    ['a wrong token', 401, '/graphql', { body: '{"query":"{ viewer { id } }"}', headers: { authorization: 'Bearer nothing' } }],
    ['too large a body', 413, '/graphql', { body: 'x'.repeat(limits.bodyBytesMax + 1) }],
    ['another media type', 415, '/graphql', { body: 'x', headers: { 'content-type': 'text/plain' } }],
    ['another path', 404, '/grapql', { body: '{}' }],
    ['a path that cannot be decoded', 400, '/%ff', { body: '{}' }],
  ])('can read %s', async (_, status, path, init: RequestInit) => {
    const answer = await ask(path, init);
    expect([answer.status, answer.headers.get('access-control-allow-origin')]).toEqual([status, 'https://app.example.org']);
    expect(answer.headers.get('access-control-expose-headers')).toBe('Link, Retry-After');
  });
});

test('a web page of another origin can read nothing', async () => {
  const answer = await ask('/graphql', { body: '{"query":"{ viewer { id } }"}' }, 'https://example.com');
  expect([answer.headers.get('access-control-allow-origin'), answer.headers.get('vary')]).toEqual([null, 'Origin']);
});

test('without the setting no page of another origin can read anything', async () => {
  const { headers } = await system.post('{"query":"{ viewer { id } }"}', {
    'content-type': 'application/json',
    origin: 'https://app.example.org',
  });
  expect([...headers.keys()].filter((name) => name.startsWith('access-control'))).toEqual([]);
});

interface Audit {
  readonly id: string;
  readonly name: string;
  fn(): Promise<{ readonly status: 'ok' | 'notice' | 'warn' | 'error'; readonly reason?: string }>;
}

describe('GraphQL over HTTP', () => {
  const { serverAudits } = createRequire(import.meta.url)('graphql-http') as { serverAudits(options: { url: () => string }): Audit[] };
  const audits = serverAudits({ url: () => `${system.url}/graphql` });

  /** Older drafts wanted 200 for requests that are not executed. The specification of September 2026 wants 4xx (section 5.4), whatever the client accepts. */
  const outdated = ['572B', 'FDE2', '7B9B'];

  test.each(audits.filter(({ id, name }) => !name.startsWith('MAY') && !outdated.includes(id)))('$id $name', async ({ fn }) => {
    expect(await fn()).toMatchObject({ status: 'ok' });
  });

  test('runs audits that are there, and leaves out those that are outdated', () => {
    expect(audits.length).toBeGreaterThan(50);
    expect(audits.filter(({ id }) => outdated.includes(id))).toHaveLength(outdated.length);
  });

  const get = (parameters: Record<string, string>, headers: Record<string, string> = {}) =>
    fetch(`${system.url}/graphql?${new URLSearchParams(parameters).toString()}`, { headers });

  test('queries may come with GET, and mutations may not', async () => {
    const query = 'query A($handle: String!) { user(handle: $handle) { id } } mutation B { logout { userErrors { code } } }';
    const answer = await get({ query, operationName: 'A', variables: '{"handle":"nobody"}' });
    expect([answer.status, await answer.json()]).toEqual([200, { data: { user: null } }]);
    const refused = await get({ query, operationName: 'B' });
    expect([refused.status, refused.headers.get('allow')]).toEqual([405, 'POST']);
    expect((await get({ query, operationName: 'A', variables: '{' })).status).toBe(400);
    expect((await get({})).status).toBe(400);
  });

  test('a client that sends the hash of a query is told to send the query', async () => {
    const extensions = { persistedQuery: { version: 1, sha256Hash: 'ecf4edb46db40b5132295c0291d62fb65d6759a9eedfa4d5d612dd5ec54a6b38' } };
    const told = [200, { errors: [{ message: 'PersistedQueryNotSupported', extensions: { code: 'PERSISTED_QUERY_NOT_SUPPORTED' } }] }];
    const { status, body } = await system.post(JSON.stringify({ operationName: null, variables: {}, extensions }));
    expect([status, body]).toEqual(told);
    const answer = await get({ extensions: JSON.stringify(extensions) });
    expect([answer.status, await answer.json()]).toEqual(told);
    expect((await system.post(JSON.stringify({ query: '{ __typename }', extensions }))).body).toEqual({ data: { __typename: 'Query' } });
  });

  test.each([
    ['application/graphql-response+json, application/json;q=0.9', 200, 'application/graphql-response+json'],
    ['application/json, application/graphql-response+json;q=0.5', 200, 'application/json'],
    ['text/html, */*;q=0.8', 200, 'application/json'],
    ['text/event-stream', 406, 'application/graphql-response+json'],
  ])('a client that accepts %s gets %s with %s', async (accept, status, type) => {
    const answer = await get({ query: '{ viewer { id } }' }, { accept });
    expect([answer.status, answer.headers.get('content-type')]).toEqual([status, `${type}; charset=utf-8`]);
  });

  test('an error says that it comes from GraphQL, and 401 how to sign in', async () => {
    const answer = await get({ query: '{ viewer { id } }' }, { accept: 'application/json', authorization: 'Bearer nothing' });
    expect(answer.status).toBe(401);
    expect(answer.headers.get('content-type')).toBe('application/graphql-response+json; charset=utf-8');
    expect(answer.headers.get('www-authenticate')).toMatch(/^Bearer/);
  });
});
