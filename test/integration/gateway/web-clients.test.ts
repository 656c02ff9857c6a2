import { createRequire } from 'node:module';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { createSchema } from '../../../src/gateway/graphql/schema.ts';
import { Origins } from '../../../src/gateway/http/origins.ts';
import { createGateway, type Gateway } from '../../../src/gateway/http/server.ts';
import { limits } from '../../../src/config/limits.ts';
import { startSystem, type System } from './system.ts';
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

const request = (path: string, init: RequestInit = {}, origin = 'https://app.example.org') =>
  fetch(`${url}${path}`, { method: 'POST', ...init, headers: { 'content-type': 'application/json', origin, ...init.headers } });

describe('a web page from an allowed origin', () => {
  test('passes the CORS preflight', async () => {
    const preflight = { 'access-control-request-method': 'POST', 'access-control-request-headers': 'authorization,content-type' };
    const response = await fetch(`${url}/graphql`, { method: 'OPTIONS', headers: { origin: 'https://app.example.org', ...preflight } });
    expect(response.status).toBe(204);
    expect(Object.fromEntries(response.headers)).toMatchObject({
      'access-control-allow-origin': 'https://app.example.org',
      'access-control-allow-methods': 'GET, POST, DELETE',
      'access-control-allow-headers': 'authorization,content-type',
      vary: 'Origin',
    });
  });

  test.each([
    ['a valid query', 200, '/graphql', { body: '{"query":"{ viewer { id } }"}' }],
    ['an invalid document', 400, '/graphql', { body: '{"query":"{ nothing }"}' }],
    ['an invalid token', 401, '/graphql', { body: '{"query":"{ viewer { id } }"}', headers: { authorization: 'Bearer nothing' } }],
    ['an oversized body', 413, '/graphql', { body: 'x'.repeat(limits.bodyBytesMax + 1) }],
    ['an unsupported media type', 415, '/graphql', { body: 'x', headers: { 'content-type': 'text/plain' } }],
    ['an unknown path', 404, '/grapql', { body: '{}' }],
    ['a path that cannot be decoded', 400, '/%ff', { body: '{}' }],
  ])('can read the response to %s', async (_, status, path, init: RequestInit) => {
    const response = await request(path, init);
    expect([response.status, response.headers.get('access-control-allow-origin')]).toEqual([status, 'https://app.example.org']);
    expect(response.headers.get('access-control-expose-headers')).toBe('Link, Retry-After');
  });
});

test('does not grant CORS access to an unlisted origin', async () => {
  const response = await request('/graphql', { body: '{"query":"{ viewer { id } }"}' }, 'https://example.com');
  expect([response.headers.get('access-control-allow-origin'), response.headers.get('vary')]).toEqual([null, 'Origin']);
});

test('sends no CORS headers without --origins', async () => {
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

  /**
   * Older drafts required 200 for requests that are not executed. The September 2026 specification (section 5.4) requires 4xx, regardless
   * of the Accept header.
   */
  const outdated = ['572B', 'FDE2', '7B9B'];

  test.each(audits.filter(({ id, name }) => !name.startsWith('MAY') && !outdated.includes(id)))('$id $name', async ({ fn }) => {
    expect(await fn()).toMatchObject({ status: 'ok' });
  });

  test('finds the audits, including the outdated ones that are skipped', () => {
    expect(audits.length).toBeGreaterThan(50);
    expect(audits.filter(({ id }) => outdated.includes(id))).toHaveLength(outdated.length);
  });

  const get = (parameters: Record<string, string>, headers: Record<string, string> = {}) =>
    fetch(`${system.url}/graphql?${new URLSearchParams(parameters).toString()}`, { headers });

  test('allows GET for queries but not for mutations', async () => {
    const query = 'query A($handle: String!) { user(handle: $handle) { id } } mutation B { logout { userErrors { code } } }';
    const response = await get({ query, operationName: 'A', variables: '{"handle":"nobody"}' });
    expect([response.status, await response.json()]).toEqual([200, { data: { user: null } }]);
    const rejected = await get({ query, operationName: 'B' });
    expect([rejected.status, rejected.headers.get('allow')]).toEqual([405, 'POST']);
    expect((await get({ query, operationName: 'A', variables: '{' })).status).toBe(400);
    expect((await get({})).status).toBe(400);
  });

  test('responds to a persisted query hash with PersistedQueryNotSupported', async () => {
    const extensions = { persistedQuery: { version: 1, sha256Hash: 'ecf4edb46db40b5132295c0291d62fb65d6759a9eedfa4d5d612dd5ec54a6b38' } };
    const expected = [200, { errors: [{ message: 'PersistedQueryNotSupported', extensions: { code: 'PERSISTED_QUERY_NOT_SUPPORTED' } }] }];
    const { status, body } = await system.post(JSON.stringify({ operationName: null, variables: {}, extensions }));
    expect([status, body]).toEqual(expected);
    const response = await get({ extensions: JSON.stringify(extensions) });
    expect([response.status, await response.json()]).toEqual(expected);
    expect((await system.post(JSON.stringify({ query: '{ __typename }', extensions }))).body).toEqual({ data: { __typename: 'Query' } });
  });

  test.each([
    ['application/graphql-response+json, application/json;q=0.9', 200, 'application/graphql-response+json'],
    ['application/json, application/graphql-response+json;q=0.5', 200, 'application/json'],
    ['text/html, */*;q=0.8', 200, 'application/json'],
    ['text/event-stream', 406, 'application/graphql-response+json'],
  ])('a client that accepts %s gets %s with %s', async (accept, status, type) => {
    const response = await get({ query: '{ viewer { id } }' }, { accept });
    expect([response.status, response.headers.get('content-type')]).toEqual([status, `${type}; charset=utf-8`]);
  });

  test('sends a 401 with the GraphQL media type and WWW-Authenticate', async () => {
    const response = await get({ query: '{ viewer { id } }' }, { accept: 'application/json', authorization: 'Bearer nothing' });
    expect(response.status).toBe(401);
    expect(response.headers.get('content-type')).toBe('application/graphql-response+json; charset=utf-8');
    expect(response.headers.get('www-authenticate')).toMatch(/^Bearer/);
  });
});
