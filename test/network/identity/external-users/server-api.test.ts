import { createClient } from 'graphql-ws';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { readConfig } from '../../../../src/config/config.ts';
import { limits } from '../../../../src/config/limits.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { reserve } from '../../../../src/network/identity/external-users/reservations.ts';
import { formOf, sample } from '../../../support/images.ts';
import { requestAsApp } from '../../../support/oauth-app.ts';
import { gql, gqlResponse } from '../../../support/graphql-client.ts';
import { actingHeaders, createUserToken, ensureUser, gqlAs, serverKey } from '../../../support/server-api.ts';
import { signUp, userClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { userIdOf } from '../../../../src/events/ids.ts';
import { Operators } from '../../../../src/gateway/operators.ts';
import { describeRefusedOperators, screenOperators } from '../../../../src/network/identity/external-users/operators.ts';

const newKey = 'the-key-that-replaces-the-other-one';
const jobContext = { signal: new AbortController().signal, report: () => undefined };
const viewer = '{ viewer { handle } }';
const deleteAccount = 'mutation { deleteAccount(input: {}) { userErrors { code } } }';
const error = (code: string, text = '') => ({ errors: [{ message: expect.stringContaining(text), extensions: { code } }] });
const rejection = (code: string) => ({ userErrors: [{ code }] });

let system: WholeSystem;
let url: string;
let otherUrl: string;
let operator: ReturnType<typeof userClient>;

beforeAll(async () => {
  system = await startWholeSystem({
    secondGateway: true,
    serverKeys: `${newKey}, ${serverKey}`,
    operators: 'boss,reserved',
    rates: 'profile=2',
  });
  [url, otherUrl] = system.urls;
  await system.runOperation({ job: 'create-user', arguments: { handle: 'boss', password: 'correct horse' } }, jobContext);
  const { login } = await gql(url, 'mutation { login(input: { handle: "boss", password: "correct horse" }) { token } }');
  operator = userClient(url, 'boss', login.token);
});
afterAll(() => system?.stop());

function connect(connectionParams: Record<string, string>) {
  const options = { webSocketImpl: WebSocket, connectionParams, retryAttempts: 0, lazy: false, onNonLazyError: () => undefined };
  const client = createClient({ url: `${otherUrl.replace('http', 'ws')}/graphql`, ...options });
  onTestFinished(async () => void (await Promise.resolve(client.dispose()).catch(() => undefined)));
  return {
    closed: new Promise((resolve) => client.on('closed', resolve)),
    client,
    query: async (query: string) => (await client.iterate({ query }).next()).value.data,
  };
}

describe('server keys', () => {
  test('every configured key works, and a retired one gets an error that says so', { tags: 'journey' }, async () => {
    const query = '{ userByExternalId(externalId: "nobody") { id } viewer { id } }';
    for (const key of [newKey, serverKey]) expect(await gql(url, query, {}, key)).toEqual({ userByExternalId: null, viewer: null });
    expect(await gqlResponse(url, query, {}, `${serverKey}x`)).toMatchObject({ status: 401, ...error('UNAUTHENTICATED', 'retired') });
    expect(await connect({ authorization: `Bearer ${serverKey}x` }).closed).toMatchObject({
      code: 4403,
      reason: expect.stringContaining('retired'),
    });
  });

  test('an operation that needs a user names the missing header', async () => {
    const query = '{ sessions { id } }';
    const { client } = connect({ authorization: `Bearer ${serverKey}` });
    for (const response of [await gqlResponse(url, query, {}, serverKey), (await client.iterate({ query }).next()).value])
      expect(response).toMatchObject(error('UNAUTHENTICATED', 'Starling-User'));
  });

  test('failed logins count per account, and not against the IP address of the server', async () => {
    const logIn = (handle: string) => userClient(url, '', serverKey).act('login', `handle: "${handle}", password: "correct horse"`);
    for (let index = 0; index < limits.logInAttemptsPerAddressMax; index++)
      await logIn(`unknown${Math.floor(index / limits.logInAttemptsPerHandleMax)}`);
    await expect(logIn('unknown0')).rejects.toThrow('RATE_LIMITED');
    expect(await logIn('boss')).toBeUndefined();
  });

  test('a short key is refused without being quoted', () => {
    expect(() => readConfig({ serverKeys: `${serverKey},hunter2` }, {})).toThrow(/^STARLING_SERVER_KEYS: key 2 (?!.*hunter2).*openssl/);
  });

  test('only a key reads external ids, also in compiled queries and shared subscriptions', async () => {
    const { position } = await ensureUser(url, 'secret id', { handle: 'discreet' });
    const callers = [
      [serverKey, 'secret id'],
      [undefined, null],
      [(await createUserToken(url, 'secret id')).token, null],
    ] as const;
    for (let round = 0; round < 10; round++)
      for (const [token, externalId] of callers)
        expect(await gql(url, '{ user(handle: "discreet") { externalId } }', {}, token)).toEqual({ user: { externalId } });
    const field = `publicTimeline(since: "${position}") { node { author { externalId } } }`;
    const subscriptions = callers.map(([token]) => userClient(url, '', token).listen(field));
    for (const count of [1, 2]) {
      await gqlAs(url, 'secret id', 'mutation { createPost(input: { text: "Hello" }) { position } }');
      await eventually(() => subscriptions.every(({ entries }) => entries.length === count), 'the post arrives');
    }
    expect(subscriptions.map(({ entries }) => entries[1])).toEqual(callers.map(([, externalId]) => ({ node: { author: { externalId } } })));
  });
});

describe('ensureUser', () => {
  test('twenty concurrent calls on two gateways create one account', { tags: 'journey' }, async () => {
    const results = await Promise.all(
      Array.from({ length: 20 }, (_, index) => ensureUser(system.urls[index % 2]!, 'racer', { handle: `racer${index}` })),
    );
    expect(new Set(results.map(({ user }) => user.id)).size).toBe(1);
    expect(results.filter(({ created }) => created)).toHaveLength(1);
  });

  test('concurrent calls for different ids give a handle to only one of them', async () => {
    const results = await Promise.all(system.urls.map((each) => ensureUser(each, each, { handle: 'popular' })));
    expect(results.flatMap(({ userErrors }) => userErrors)).toEqual([{ code: 'handle-taken' }]);
  });

  test.each([
    ['create', 'halfway', 'halfway'],
    ['create', 'boss', 'after_taken'],
    ['link', 'missing', 'after_missing'],
  ] as const)('after a gateway crashed while trying to %s "%s", the next call creates "%s"', async (action, reserved, handle) => {
    await reserve(system.node.readSide!.database, handle, { action, handle: reserved as AccountKey });
    expect(await ensureUser(url, handle, { handle: reserved === handle ? 'too_late' : handle })).toMatchObject({
      created: true,
      user: { handle },
    });
  });

  test('a call whose outcome was unknown can be repeated at once', async () => {
    const { commands } = system.node;
    const send = commands.send.bind(commands);
    const spy = vi
      .spyOn(commands, 'send')
      .mockImplementationOnce(async (...args) => ({ ...(await send(...args)), reply: { outcome: 'unknown' } }) as never);
    onTestFinished(() => spy.mockRestore());
    await expect(ensureUser(otherUrl, 'lost reply')).rejects.toThrow();
    expect(await ensureUser(url, 'lost reply')).toMatchObject({ created: false, user: { externalId: 'lost reply' } });
  });

  test('ids are opaque, registration can be closed, and an existing account is not changed', async () => {
    await system.setRegistration('CLOSED');
    onTestFinished(async () => void (await system.setRegistration('OPEN')));
    for (const externalId of ['u_aB1', 'u_Ab1', ' u_Ab1', 'auth0|100%/ゆき', 'NULL', '{"a",\\}', 'x'.repeat(255)]) {
      const { user, created } = await ensureUser(url, externalId);
      expect({ ...user, created }).toMatchObject({ externalId, created: true, handle: expect.stringMatching(/^user_[\da-f]{16}$/) });
      expect((await gqlAs(otherUrl, externalId, viewer)).data).toEqual({ viewer: { handle: user.handle } });
      expect(await ensureUser(otherUrl, externalId, { name: 'New' })).toMatchObject({ user, created: false });
    }
    for (const invalid of ['', 'a\0', '\ud800', 'é'.repeat(128)]) await expect(ensureUser(url, invalid)).rejects.toThrow('1 to 255 bytes');
  });

  test('it takes neither an existing nor a reserved handle', async () => {
    for (const handle of ['boss', 'reserved'])
      expect(await ensureUser(url, 'pretender', { handle })).toMatchObject(rejection('handle-taken'));
    expect(await ensureUser(url, 'pretender', { handle: 'a-b' })).toMatchObject(rejection('handle-invalid'));
    expect(await createUserToken(url, 'pretender')).toMatchObject(rejection('external-id-unknown'));
  });

  test('a deleted user returns as a new account', async () => {
    await ensureUser(url, 'returning', { handle: 'phoenix' });
    expect((await gqlAs(url, 'returning', deleteAccount)).data).toEqual({ deleteAccount: { userErrors: [] } });
    expect(await ensureUser(otherUrl, 'returning', { handle: 'phoenix' })).toMatchObject({
      created: true,
      user: { handle: expect.stringMatching(/^phoenix_\w{6}$/) },
    });
  });
});

test('linkUser adopts an existing account once, unless it is staff', async () => {
  await signUp(url, 'veteran', 'rival');
  const link = (handle: string, id: string) => userClient(url, '', serverKey).act('linkUser', `handle: "${handle}", externalId: "${id}"`);
  expect([await link('veteran', 'v'), await link('veteran', 'v')]).toEqual([undefined, undefined]);
  expect([await link('veteran', 'w'), await link('rival', 'v')]).toEqual(['already-linked', 'external-id-taken']);
  await expect(link('boss', 'b')).rejects.toThrow('cannot be linked');
  expect((await gqlAs(otherUrl, 'v', viewer)).data).toEqual({ viewer: { handle: 'veteran' } });
});

describe('acting for a user', () => {
  test('works in REST, uploads and exports, and needs both a key and a known user', async () => {
    await ensureUser(url, 'rest');
    const headers = actingHeaders('rest');
    expect((await fetch(`${url}/export`, { headers }).then((response) => response.blob())).type).toBe('application/zip');
    expect((await fetch(`${url}/media`, { method: 'POST', headers, body: formOf(sample('location.jpg')) })).status).toBe(200);
    expect(await gqlAs(url, 'rest', 'mutation { logout { __typename } }')).toMatchObject(error('BAD_USER_INPUT', 'logoutEverywhere'));
    const ask = async (changed: object) => (await fetch(`${url}/graphql?query=${viewer}`, { headers: { ...headers, ...changed } })).json();
    expect(await ask({ authorization: `Bearer ${operator.token}` })).toMatchObject(error('UNAUTHENTICATED', 'requires a server key'));
    expect(await ask({ authorization: serverKey })).toMatchObject(error('UNAUTHENTICATED', '"Bearer", a space'));
    expect(await ask({ 'starling-user': 'stranger' })).toMatchObject(error('UNAUTHENTICATED', 'ensureUser'));
    for (const id of ['', '100%', 'é'])
      expect(await ask({ 'starling-user': id })).toMatchObject(error('BAD_USER_INPUT', 'percent-encoded'));
    expect((await fetch(`${url}/rest/muted_words`, { headers })).status).toBe(200);
  });

  test("is exempt from the rate limits, and leaves the allowance of the user's tokens intact", async () => {
    const rename = 'mutation { updateProfile(input: { name: "New" }) { position } }';
    await ensureUser(url, 'busy');
    for (let count = 0; count < 3; count += 1) expect((await gqlAs(url, 'busy', rename)).errors).toEqual([]);
    const { token } = await createUserToken(url, 'busy');
    for (let count = 0; count < 2; count += 1) await gql(url, rename, {}, token);
    expect(await gqlResponse(url, rename, {}, token)).toMatchObject(error('RATE_LIMITED'));
  });

  test('ends with the deletion of the account, as do tokens', async () => {
    await ensureUser(url, 'leaver');
    const sockets = [actingHeaders('leaver'), { authorization: `Bearer ${(await createUserToken(url, 'leaver')).token}` }].map(connect);
    for (const socket of sockets) await socket.query(viewer);
    await gqlAs(url, 'leaver', deleteAccount);
    for (const socket of sockets) expect(await socket.closed).toMatchObject({ code: 4403 });
    await system.caughtUp();
    expect(await gqlAs(otherUrl, 'leaver', viewer)).toMatchObject(error('UNAUTHENTICATED', 'ensureUser'));
  });

  test('ends with a suspension, as do tokens, and works again after it', async () => {
    await ensureUser(url, 'troll', { handle: 'troll' });
    const { token } = await createUserToken(url, 'troll');
    const socket = connect(actingHeaders('troll'));
    expect(await socket.query(viewer)).toEqual({ viewer: { handle: 'troll' } });
    await system.runOperation({ job: 'suspend-user', arguments: { handle: 'troll' } }, jobContext);
    expect(await ensureUser(url, 'troll')).toMatchObject(rejection('account-suspended'));
    expect(await userClient(url, '', serverKey).act('linkUser', 'handle: "troll", externalId: "t"')).toBe('account-suspended');
    expect(await createUserToken(url, 'troll')).toMatchObject(rejection('account-suspended'));
    expect(await gqlAs(url, 'troll', viewer)).toMatchObject(error('FORBIDDEN', 'suspended'));
    expect(await socket.closed).toMatchObject({ code: 4403 });
    await system.runOperation({ job: 'restore-user', arguments: { handle: 'troll' } }, jobContext);
    expect((await gqlAs(url, 'troll', viewer)).data).toEqual({ viewer: { handle: 'troll' } });
    expect(await gqlResponse(url, viewer, {}, token)).toMatchObject(error('UNAUTHENTICATED'));
  });
});

describe('user tokens', () => {
  beforeAll(() => ensureUser(url, 'holder', { handle: 'holder' }));

  test('expire, also on an open socket', async () => {
    const { token } = await createUserToken(url, 'holder', 2);
    const socket = connect({ authorization: `Bearer ${token}` });
    expect(await socket.query(viewer)).toEqual({ viewer: { handle: 'holder' } });
    expect(await socket.closed).toMatchObject({ code: 4403 });
    expect(await gqlResponse(url, viewer, {}, token)).toMatchObject(error('UNAUTHENTICATED'));
    for (const seconds of [0, 86_401]) await expect(createUserToken(url, 'holder', seconds)).rejects.toThrow('from 1 to 86400');
  });

  test('do not evict each other, and can be revoked one by one', async () => {
    const [first, ...others] = await Promise.all(Array.from({ length: 30 }, () => createUserToken(url, 'holder')));
    await gql(url, 'mutation { logout { __typename } }', {}, first.token);
    expect(await gqlResponse(url, viewer, {}, first.token)).toMatchObject(error('UNAUTHENTICATED'));
    for (const { token } of others) expect(await gql(otherUrl, viewer, {}, token)).toEqual({ viewer: { handle: 'holder' } });
  });

  test('work in the Mastodon API, unlike server keys', async () => {
    const statusWith = async (token: string) => (await requestAsApp(url, 'GET /api/v1/accounts/verify_credentials', token)).status;
    expect([await statusWith((await createUserToken(url, 'holder')).token), await statusWith(serverKey)]).toEqual([200, 401]);
  });

  test('can be revoked together, and a new one works at once', async () => {
    const old = await createUserToken(url, 'holder');
    await gqlAs(url, 'holder', 'mutation { logoutEverywhere { __typename } }');
    const { token } = await createUserToken(otherUrl, 'holder');
    expect(await gqlResponse(url, viewer, {}, old.token)).toMatchObject(error('UNAUTHENTICATED'));
    expect(await gql(url, viewer, {}, token)).toEqual({ viewer: { handle: 'holder' } });
  });

  test('cannot gain lasting access or delete the account', async () => {
    const { token } = await createUserToken(url, 'holder');
    const calls = [
      'changePassword(input: { newPassword: "correct horse" })',
      'makeRecoveryCode',
      'makeLoginLink',
      'deleteAccount(input: {})',
    ];
    for (const call of calls)
      expect(await gqlResponse(url, `mutation { ${call} { __typename } }`, {}, token), call).toMatchObject(error('FORBIDDEN'));
    expect(await gqlResponse(url, viewer, {}, token.replace('su_', 'st_'))).toMatchObject(error('UNAUTHENTICATED'));
  });
});

test.each(['active', 'suspended'])('deleteUser deletes a user who is %s, and can be repeated, also concurrently', async (handle) => {
  await ensureUser(url, handle, { handle });
  const { token } = await createUserToken(url, handle);
  if (handle === 'suspended') await system.runOperation({ job: 'suspend-user', arguments: { handle } }, jobContext);
  const deleteOn = (gateway: string) => userClient(gateway, '', serverKey).act('deleteUser', `externalId: "${handle}"`);
  expect([...(await Promise.all(system.urls.map(deleteOn))), await deleteOn(url)]).toEqual([undefined, undefined, undefined]);
  expect(await createUserToken(url, handle)).toMatchObject(rejection('external-id-unknown'));
  expect(await gqlResponse(url, viewer, {}, token)).toMatchObject(error('UNAUTHENTICATED'));
});

test("staff cannot bypass the product's login with a reset link", async () => {
  await ensureUser(url, 'protected', { handle: 'protected' });
  expect(await operator.act('giveResetLink', 'handle: "protected"')).toBe('no-link-for-external-user');
});

test('ensureUser makes any name valid', async () => {
  expect((await ensureUser(url, 'long', { name: `Ada\n${'é'.repeat(60)}` })).user.name).toBe(`Ada ${'é'.repeat(46)}`);
});

test('--operators gives no role to an account with an external id, but "operator add" does', async () => {
  const { user } = await ensureUser(url, 'customer', { handle: 'admin' });
  const { log, clock } = system.node;
  const handles = ['admin', 'boss'] as AccountKey[];
  const operators = new Operators(handles, log.namespace);
  await screenOperators(operators, { log, clock }, jobContext.signal);
  expect(operators.named).toEqual([userIdOf(handles[1]!, log.namespace)]);
  expect(await describeRefusedOperators(log, handles)).toEqual([expect.stringContaining('starling operator add admin')]);

  const added = await system.runOperation({ job: 'set-operator', arguments: { handle: 'admin', remove: false } }, jobContext);
  expect(added).toMatchObject({ id: user.id, externalId: 'customer' });
  expect(await describeRefusedOperators(log, handles)).toEqual([]);
});
