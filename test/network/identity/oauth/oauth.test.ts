import { hash } from 'node:crypto';
import { once } from 'node:events';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { limits } from '../../../../src/config/limits.ts';
import { gql, gqlResponse, register } from '../../../support/graphql-client.ts';
import { quietOperation } from '../../../support/moderated-site.ts';
import { allowAppMutation, requestAsApp, newApp } from '../../../support/oauth-app.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let system: WholeSystem;
let url: string;
let other: string;
let ada: string;

beforeAll(async () => {
  system = await startWholeSystem({ secondGateway: true });
  [url, other] = system.urls;
  ada = await signUp('ada');
});
afterAll(() => system?.stop());

const password = 'correct horse';
const signUp = async (handle: string) => (await register(url, handle, password)).token;
const works = async (token: string) => (await requestAsApp(other, 'GET /api/v1/apps/verify_credentials', token)).status === 200;
const waitUntilRevoked = (token: string) => eventually(async () => !(await works(token)), 'the token is rejected');
const verifier = 'v'.repeat(43);
const pkce = { code_challenge: hash('sha256', verifier, 'base64url'), code_challenge_method: 'S256' };
const badGrant = { status: 400, body: { error: 'invalid_grant' } };

test.each([
  ['icecubesapp://', '?'],
  ['com.tapbots.Ivory.10217:/request_token', '?'],
  ['https://elk.example/api/oauth/https%3A%2F%2Felk.example?a=1', '&'],
])('redirects to %s verbatim, with a code that can be redeemed once at any gateway', async (redirect, separator) => {
  const app = await newApp(url, 'read write admin:read', redirect);
  const { code, url: next } = await app.allow(ada, { ...pkce, state: 'a &b' });
  expect(next).toBe(`${redirect}${separator}code=${code}&state=a%20%26b`);
  const responses = await Promise.all(system.urls.map((at) => app.redeem({ code, code_verifier: verifier }, at)));
  expect(responses.toSorted((a, b) => a.status - b.status)).toMatchObject([
    { body: { scope: 'read write', token_type: 'Bearer' } },
    badGrant,
  ]);
});

test(
  'a code is bound to its app, redirect URI and PKCE verifier, and is revoked with the session that created it',
  { tags: 'journey' },
  async () => {
    const [app, second] = [await newApp(url), await newApp(url)];
    const claims = [
      [pkce, {}],
      [pkce, { code_verifier: 'w' }],
      [{}, { code_verifier: verifier }],
      [{}, second.pair],
      [{}, { redirect_uri: 'x://' }],
    ];
    for (const [authorization, redemption] of claims)
      expect(await app.redeem({ code: (await app.allow(ada, authorization)).code, ...redemption })).toMatchObject(badGrant);
    for (const client_secret of ['', 'wrong'])
      expect(await app.redeem({ client_secret })).toMatchObject({ status: 401, body: { error: 'invalid_client' } });
    expect((await app.redeem({ grant_type: 'password' })).body.error).toBe('unsupported_grant_type');
    const bob = await signUp('bob');
    const { code } = await app.allow(bob);
    await gql(url, 'mutation { logoutEverywhere { userErrors { code } } }', {}, bob);
    expect(await app.redeem({ code })).toMatchObject(badGrant);
  },
);

test('an invalid app registration or authorization request gets an error that names the parameter', async () => {
  const invalidUris = [
    '',
    '/back',
    'https:back',
    'JavaScript:void(0)',
    '\u0001javascript:0',
    'data:,x',
    'https://a.example/#x',
    `a:${'b'.repeat(2_000)}`,
  ];
  for (const wrong of [...invalidUris.map((redirect_uris) => ({ redirect_uris })), { client_name: ' ' }, { scopes: 'read all' }]) {
    const { status, body } = await requestAsApp(url, 'POST /api/v1/apps', '', { client_name: 'A', redirect_uris: 'a://', ...wrong });
    expect([status, body.error]).toEqual([422, expect.stringContaining(Object.keys(wrong)[0]!)]);
  }
  const app = await newApp(url, 'read');
  const mistakes = { client_id: '\0', redirect_uri: 'icecubesapp:///', scope: 'write', response_type: 'token', code_challenge: verifier };
  for (const [name, value] of Object.entries(mistakes)) {
    const { errors } = await gqlResponse(url, allowAppMutation, { query: app.query({ [name]: value }) }, ada);
    expect(errors?.[0]?.message).toContain(name === 'client_id' ? 'not registered' : name);
  }
});

test('an app token is rejected by GraphQL, REST, exports and uploads', async () => {
  const token = await (await newApp(url)).logIn(ada);
  expect((await gqlResponse(url, '{ viewer { id } }', {}, token)).errors[0]?.extensions?.code).toBe('FORBIDDEN');
  const headers = { authorization: `Bearer ${token}` };
  expect((await fetch(`${url}/export`, { headers })).status).toBe(403);
  expect((await fetch(`${url}/rest/session`, { method: 'DELETE', headers })).status).toBe(403);
  expect((await fetch(`${url}/media`, { method: 'POST', headers, body: new FormData() })).status).toBe(403);
  const socket = new WebSocket(`${url}/graphql`, 'graphql-transport-ws');
  socket.on('open', () => socket.send(JSON.stringify({ type: 'connection_init', payload: headers })));
  expect((await once(socket, 'close'))[0]).toBe(4403);
  expect(token).not.toMatch(/^st_/);
  expect(await works(`st_${token.slice(3)}`)).toBe(false);
});

test('authorizing an app requires reauthentication, and its token outlives web sessions', async () => {
  const [app, cy] = [await newApp(url), await signUp('cy')];
  const token = await app.logIn(cy);
  const age = (aged: string, ms: number) =>
    system.node.readSide!.database.query({
      text: 'update starling.sessions set created_at = created_at - $2, expires_at = expires_at - $2 where token_hash = $1',
      values: [hash('sha256', aged, 'buffer'), ms],
    });
  await Promise.all([age(cy, limits.proofMs), age(token, 100 * limits.sessionMs)]);
  expect(await app.allow(cy)).toMatchObject({ code: null, userErrors: [{ code: 'proof-needed' }] });
  expect(await works(token)).toBe(true);
});

test('a token can be revoked by its app, from the session list, or by a password change', async () => {
  const [app, dee] = [await newApp(url, 'read push'), await signUp('dee')];
  const first = await app.logIn(dee);
  const { sessions } = await gql(url, '{ sessions { id app { name scopes } } }', {}, dee);
  expect(sessions).toMatchObject([{ app: { name: 'Perch', scopes: ['read', 'push'] } }, { app: null }]);
  const [second, third] = [await app.logIn(dee), await app.logIn(dee)];
  await gql(url, `mutation { endSession(id: "${sessions[0].id}") { userErrors { code } } }`, {}, dee);
  await waitUntilRevoked(first);
  const responses = [await (await newApp(url)).revoke(second), await app.revoke(dee), await app.revoke(second), await app.revoke(second)];
  expect(responses.map(({ status }) => status)).toEqual([403, 403, 200, 200]);
  await waitUntilRevoked(second);
  expect(await works(third)).toBe(true);
  await gql(url, 'mutation { changePassword(input: { newPassword: "another horse" }) { position } }', {}, dee);
  await waitUntilRevoked(third);
});

test('an app can register accounts with a client credentials token', async () => {
  const app = await newApp(url, 'read write');
  const response = await fetch(`${url}/oauth/token`, {
    method: 'POST',
    headers: { authorization: `Basic ${btoa(Object.values(app.pair).join(':'))}` },
    body: new URLSearchParams({ grant_type: 'client_credentials' }),
  });
  const { access_token: token } = (await response.json()) as { access_token: string };
  const join = (username: string, as = token) => requestAsApp(url, 'POST /api/v1/accounts', as, { username, password, agreement: true });
  expect(await works((await join('eve')).body.access_token)).toBe(true);
  expect(await join('ada')).toMatchObject({ status: 422, body: { details: { username: [{ error: 'ERR_TAKEN' }] } } });
  const tokenFor = async (scope: string) => (await app.redeem({ grant_type: 'client_credentials', scope })).body;
  expect((await join('fay', (await tokenFor('read')).access_token)).status).toBe(403);
  expect((await tokenFor('push')).error).toBe('invalid_scope');
  await app.revoke(token);
  expect((await join('fay')).status).toBe(401);
});

test("an app's own token reads what a visitor can", async () => {
  const app = await newApp(url, 'read');
  const { access_token: token } = (await app.redeem({ grant_type: 'client_credentials' })).body;
  const statusOf = async (path: string) => (await requestAsApp(url, `GET /api/v1/${path}`, token)).status;
  const read = () => Promise.all(['trends/tags', 'directory', 'timelines/public', 'timelines/home'].map(statusOf));
  expect(await read()).toEqual([200, 200, 200, 401]);
  async function setMembersOnly(enabled: boolean): Promise<void> {
    await system.runOperation({ job: 'members-only', arguments: { enabled } }, quietOperation);
    await eventually(() => system.services.membersOnly.isOn === enabled, 'the gateway has the setting');
  }
  await setMembersOnly(true);
  expect(await read().finally(() => setMembersOnly(false))).toEqual([401, 401, 401, 401]);
  await app.revoke(token);
  expect(await read()).toEqual([401, 401, 401, 401]);
});

test('app registration is rate limited per IP address', async () => {
  const add = async () => (await requestAsApp(url, 'POST /api/v1/apps', '', { client_name: 'A', redirect_uris: 'a://' })).status;
  for (let count = 0; count < limits.appsPerAddressMax; count++) await add();
  expect(await add()).toBe(429);
});
