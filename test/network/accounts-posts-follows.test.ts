import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { parseTrustedProxies } from '../../src/config/addresses/trusted-proxies.ts';
import { apiError } from '../../src/gateway/errors.ts';
import { createGateway } from '../../src/gateway/http/server.ts';
import { createSchema } from '../../src/gateway/graphql/schema.ts';
import { limits } from '../../src/config/limits.ts';
import { gqlResponse } from '../support/graphql-client.ts';
import { startSystem, type System } from '../integration/gateway/system.ts';
import { networkApi } from '../support/network-api.ts';

let system: System;
beforeAll(async () => (system = await startSystem()));
afterAll(() => system?.stop());

const registerDocument =
  'mutation ($input: RegisterInput!) { register(input: $input) { token expiresAt user { handle name } position userErrors { code message field } } }';
const loginDocument =
  'mutation ($input: LoginInput!) { login(input: $input) { token user { handle } position userErrors { code message field } } }';
const register = async (input: object) => (await system.gql(registerDocument, { input })).register;

describe('register', { tags: 'journey' }, () => {
  test('creates an account and a session', async () => {
    const payload = await register({ handle: 'Ada_1815', password: 'correct horse', name: ' Ada Lovelace ' });
    expect(payload).toEqual({
      token: expect.stringMatching(/^st_[A-Za-z0-9_-]{43}$/),
      expiresAt: expect.stringMatching(/^\d{4}-\d\d-\d\dT.*Z$/),
      user: { handle: 'ada_1815', name: 'Ada Lovelace' },
      position: expect.any(String),
      userErrors: [],
    });
    const { viewer } = await system.gql('{ viewer { handle postCount followerCount followingCount bio } }', {}, payload.token);
    expect(viewer).toEqual({ handle: 'ada_1815', postCount: 0, followerCount: 0, followingCount: 0, bio: '' });
  });

  test('uses the handle as the default display name', async () => {
    expect((await register({ handle: 'nameless', password: 'correct horse' })).user).toEqual({ handle: 'nameless', name: 'nameless' });
    expect((await register({ handle: 'blank', password: 'correct horse', name: '  ' })).user.name).toBe('blank');
  });

  test.each([
    [
      'a taken handle, ignoring case',
      { handle: 'ADA_1815', password: 'correct horse' },
      'handle-taken',
      'This username is already taken.',
      'handle',
    ],
    [
      'the Kelvin sign',
      { handle: '\u212Aelvin', password: 'correct horse' },
      'handle-invalid',
      'A username can only contain letters (a to z), numbers, underscores and single dots between them, up to 30 characters.',
      'handle',
    ],
    [
      'the long s',
      { handle: '\u017Fam', password: 'correct horse' },
      'handle-invalid',
      'A username can only contain letters (a to z), numbers, underscores and single dots between them, up to 30 characters.',
      'handle',
    ],
    [
      'a Cyrillic look-alike',
      { handle: '\u0430da', password: 'correct horse' },
      'handle-invalid',
      'A username can only contain letters (a to z), numbers, underscores and single dots between them, up to 30 characters.',
      'handle',
    ],
    [
      'an empty handle',
      { handle: '', password: 'correct horse' },
      'handle-invalid',
      'A username can only contain letters (a to z), numbers, underscores and single dots between them, up to 30 characters.',
      'handle',
    ],
    [
      'a 31-character handle',
      { handle: 'a'.repeat(31), password: 'correct horse' },
      'handle-invalid',
      'A username can only contain letters (a to z), numbers, underscores and single dots between them, up to 30 characters.',
      'handle',
    ],
    [
      'a handle with NUL',
      { handle: 'ada\0', password: 'correct horse' },
      'handle-invalid',
      'A username can only contain letters (a to z), numbers, underscores and single dots between them, up to 30 characters.',
      'handle',
    ],
    [
      'a 7-character password',
      { handle: 'shorty', password: '1234567' },
      'password-too-short',
      'Your password must have at least 8 characters.',
      'password',
    ],
  ])('rejects %s', async (_, input, code, message, field) => {
    expect(await register(input)).toEqual({
      token: null,
      expiresAt: null,
      user: null,
      position: null,
      userErrors: [{ code, message, field: ['input', field] }],
    });
  });

  test.each([
    ['a 257-character password', { handle: 'longy', password: 'x'.repeat(257) }, 'Your password can have at most 256 characters.'],
    [
      'a 51-character name',
      { handle: 'longy', password: 'correct horse', name: 'x'.repeat(51) },
      'The name can have at most 50 characters.',
    ],
    [
      'a name with an unpaired surrogate',
      { handle: 'longy', password: 'correct horse', name: '\ud83d' },
      '"name" contains an invalid character: NUL or an unpaired surrogate.',
    ],
    [
      'a 101-character command id',
      { handle: 'longy', password: 'correct horse', commandId: 'x'.repeat(101) },
      '"commandId" must have 1 to 100 printable characters.',
    ],
    [
      'an empty command id',
      { handle: 'longy', password: 'correct horse', commandId: '' },
      '"commandId" must have 1 to 100 printable characters.',
    ],
  ])('rejects %s', async (_, input, message) => {
    const response = await system.request(registerDocument, { input });
    expect(response.errors.map((error) => [error.extensions?.code, error.message])).toEqual([['BAD_USER_INPUT', message]]);
    expect((await system.gql('{ user(handle: "longy") { id } }')).user).toBeNull();
  });

  test('returns a session for a retry only if the password matches', async () => {
    const input = { handle: 'grace', password: 'correct horse', commandId: 'once' };
    const first = await register(input);
    const again = await register(input);
    expect(again.position).toBe(first.position);
    expect(again.token).toMatch(/^st_/);
    expect(again.token).not.toBe(first.token);
    const stranger = await register({ ...input, password: 'another horse' });
    expect(stranger).toMatchObject({
      token: null,
      user: null,
      position: null,
      userErrors: [{ code: 'handle-taken', field: ['input', 'handle'] }],
    });
    const renamed = await register({ ...input, name: 'Somebody else' });
    expect(renamed).toMatchObject({ token: null, userErrors: [{ code: 'command-id-reused', field: ['input', 'commandId'] }] });
  });
});

describe('login', () => {
  test('ignores the case of the handle', { tags: 'journey' }, async () => {
    await system.register('linus');
    const { login } = await system.gql(loginDocument, { input: { handle: 'LINUS', password: 'correct horse' } });
    expect(login).toEqual({
      token: expect.stringMatching(/^st_/),
      user: { handle: 'linus' },
      position: expect.any(String),
      userErrors: [],
    });
  });

  test('accepts a handle with padding or a leading @, and rate limits all spellings together', async () => {
    await system.register('phoned');
    const logIn = async (handle: string, password = 'correct horse') => system.request(loginDocument, { input: { handle, password } });
    const spellings = ['phoned ', ' Phoned', '@phoned', '\u2068@phoned\u2069', '\u00a0phoned\u200b', 'phoned\n'];
    for (const handle of spellings) expect((await logIn(handle)).data.login.user).toEqual({ handle: 'phoned' });
    for (const handle of ['pho ned', '@@phoned', 'phoned@']) expect((await logIn(handle)).data.login.user).toBeNull();
    for (let time = 0; time < limits.logInAttemptsPerHandleMax; time++) await logIn(spellings[time % spellings.length]!, 'wrong horse');
    expect((await logIn('phoned')).errors).toMatchObject([{ extensions: { code: 'RATE_LIMITED' } }]);
  });

  test('accepts 150 concurrent logins from one IP address without locking anyone out', async () => {
    await system.register('teacher');
    const logIn = () => system.request(loginDocument, { input: { handle: 'teacher', password: 'correct horse' } });
    const responses = await Promise.all(Array.from({ length: 150 }, logIn));
    expect(responses.filter(({ data }) => data?.login.token === undefined)).toEqual([]);
    expect((await logIn()).data.login.token).toMatch(/^st_/);
    const counts = await system.database.query({ text: 'select count from starling.log_in_attempts where count > 100' });
    expect(counts).toEqual([]);
  });

  test('returns the same error for a wrong password and an unknown handle', async () => {
    const wrong = {
      token: null,
      user: null,
      position: null,
      userErrors: [{ code: 'wrong-credentials', message: 'Incorrect username or password.', field: null }],
    };
    for (const input of [
      { handle: 'linus', password: 'wrong horse' },
      { handle: 'nobody_at_all', password: 'wrong horse' },
      { handle: 'not a handle', password: 'wrong horse' },
      { handle: 'linus', password: 'x'.repeat(10_000) },
      { handle: 'linus', password: '' },
    ]) {
      expect((await system.gql(loginDocument, { input })).login).toEqual(wrong);
    }
  });

  test('rejects even the correct password after ten failures, and does not count successful logins', async () => {
    await system.register('target');
    const input = { handle: 'target', password: 'correct horse' };
    for (let time = 0; time < 12; time++) expect((await system.gql(loginDocument, { input })).login.token).toMatch(/^st_/);
    const wrong = { ...input, password: 'wrong horse' };
    for (let time = 0; time < 10; time++)
      expect((await system.gql(loginDocument, { input: wrong })).login.userErrors[0].code).toBe('wrong-credentials');
    const rejected = await system.request(loginDocument, { input });
    expect(rejected.errors).toEqual([
      {
        message: 'Too many attempts. Try again later.',
        locations: [{ line: 1, column: 34 }],
        path: ['login'],
        extensions: { code: 'RATE_LIMITED', retryAfterMs: expect.any(Number), messageId: 'error.tooManyAttempts', messageParameters: [] },
      },
    ]);
    const { retryAfterMs } = rejected.errors[0]!.extensions as { retryAfterMs: number };
    expect(retryAfterMs).toBeGreaterThan(800_000);
    expect(retryAfterMs).toBeLessThanOrEqual(900_000);
    const rows = await system.database.query<{ key: Buffer }>({ text: 'select key from starling.log_in_attempts' });
    expect(rows.every(({ key }) => key.length === 32)).toBe(true);
  });
});

test('guessing a password by retrying a registration counts toward the login rate limit', async () => {
  const input = { handle: 'guessed', password: 'correct horse', commandId: 'import:register:guessed' };
  for (let time = 0; time < limits.logInAttemptsPerHandleMax + 2; time++) expect((await register(input)).token).toMatch(/^st_/);
  const guess = { ...input, password: 'wrong horse' };
  for (let time = 0; time < limits.logInAttemptsPerHandleMax; time++)
    expect((await register(guess)).userErrors).toMatchObject([{ code: 'handle-taken' }]);
  for (const [document, credentials] of [
    [registerDocument, input],
    [loginDocument, { handle: 'guessed', password: 'correct horse' }],
  ] as const)
    expect((await system.request(document, { input: credentials })).errors).toMatchObject([{ extensions: { code: 'RATE_LIMITED' } }]);
});

test('a login that fails because the server is overloaded does not count toward the rate limit', async () => {
  await system.register('patient');
  let busy = true;
  const { passwords } = system.services;
  const verify: typeof passwords.verify = (...what) =>
    busy ? Promise.reject(apiError('OVERLOADED', 'Too many people are logging in right now. Try again.')) : passwords.verify(...what);
  const services = { ...system.services, passwords: { ...passwords, verify } };
  const gateway = await createGateway(services, { schema: createSchema(networkApi), ready: async () => ({ ready: true, details: {} }) });
  const { url } = await gateway.listen({ host: '127.0.0.1', port: 0 });
  const logIn = (password: string) => gqlResponse(url, loginDocument, { input: { handle: 'patient', password } });
  busy = false;
  for (let time = 1; time < limits.logInAttemptsPerHandleMax; time++) await logIn('wrong horse');
  busy = true;
  for (let time = 0; time < 3; time++)
    expect((await logIn('correct horse')).errors).toMatchObject([{ extensions: { code: 'OVERLOADED' } }]);
  busy = false;
  expect((await logIn('wrong horse')).data.login.userErrors).toMatchObject([{ code: 'wrong-credentials' }]);
  expect((await logIn('correct horse')).errors).toMatchObject([{ extensions: { code: 'RATE_LIMITED' } }]);
  await gateway.close();
});

describe('behind a proxy', () => {
  const attempt = async (handle: string, headers: Record<string, string>) => {
    const body = JSON.stringify({ query: loginDocument, variables: { input: { handle, password: 'wrong horse' } } });
    const response = await system.post(body, { 'content-type': 'application/json', ...headers });
    return (response.body as { errors?: { extensions: { code: string } }[] }).errors?.[0]?.extensions.code ?? 'allowed';
  };

  test('ignores X-Forwarded-For from an untrusted proxy', async () => {
    for (let time = 0; time < 10; time++) expect(await attempt('proxied', { 'x-forwarded-for': `198.51.100.${time}` })).toBe('allowed');
    expect(await attempt('proxied', { 'x-forwarded-for': '203.0.113.77' })).toBe('RATE_LIMITED');
  });

  test('logs one warning that names the setting if the proxy is untrusted', async () => {
    const warn = vi.fn<(fields: object, message: string) => void>();
    const logger = { ...system.services.logger, warn };
    const options = { schema: createSchema(networkApi), ready: async () => ({ ready: true, details: {} }) };
    const gateway = await createGateway({ ...system.services, logger }, options);
    const { url } = await gateway.listen({ host: '127.0.0.1', port: 0 });
    for (let time = 0; time < 3; time++) await fetch(`${url}/healthz`, { headers: { 'x-forwarded-for': '198.51.100.1' } });
    expect(warn.mock.calls).toEqual([[{}, expect.stringContaining('STARLING_TRUST_PROXY')]]);
    await gateway.close();
  });

  test('rate limits the client IP address that a trusted proxy reports, ignoring spoofed entries', async () => {
    const gateway = await createGateway(system.services, {
      schema: createSchema(networkApi),
      ready: async () => ({ ready: true, details: {} }),
      trustedProxies: parseTrustedProxies(['127.0.0.1']),
    });
    const { url } = await gateway.listen({ host: '127.0.0.1', port: 0 });
    const through = async (forwarded: string) => {
      const response = await fetch(`${url}/graphql`, {
        method: 'POST',
        headers: { 'content-type': 'application/json', 'x-forwarded-for': forwarded },
        body: JSON.stringify({ query: loginDocument, variables: { input: { handle: 'behind_it', password: 'wrong horse' } } }),
      });
      const { errors } = (await response.json()) as { errors?: { extensions: { code: string } }[] };
      return errors?.[0]?.extensions.code ?? 'allowed';
    };
    for (let time = 0; time < 10; time++) expect(await through(`198.51.100.${time}, 192.0.2.1`)).toBe('allowed');
    expect(await through('198.51.100.99, 192.0.2.1')).toBe('RATE_LIMITED');
    expect(await through('192.0.2.2')).toBe('allowed');
    await gateway.close();
  });
});

describe('a session', () => {
  test('ends immediately on logout', async () => {
    const { token } = await system.register('leaver');
    const other = (await system.gql(loginDocument, { input: { handle: 'leaver', password: 'correct horse' } })).login.token;
    expect((await system.gql('{ viewer { handle } }', {}, token)).viewer.handle).toBe('leaver');
    expect((await system.gql('mutation { logout { userErrors { code } } }', {}, token)).logout).toEqual({ userErrors: [] });
    const after = await system.request('{ viewer { handle } }', {}, token);
    expect(after).toEqual({
      status: 401,
      data: null,
      errors: [
        {
          message: 'Your session has expired or is invalid. Log in again.',
          extensions: { code: 'UNAUTHENTICATED', messageId: 'error.sessionExpired', messageParameters: [] },
        },
      ],
      extensions: {},
    });
    expect((await system.gql('{ viewer { handle } }', {}, other)).viewer.handle).toBe('leaver');
  });

  test('that has ended does not prevent a new login, but fails every other request', async () => {
    const { token } = await system.register('returner');
    await system.gql('mutation { logout { userErrors { code } } }', {}, token);
    const { login } = await system.gql(loginDocument, { input: { handle: 'returner', password: 'correct horse' } }, token);
    expect(login.token).toMatch(/^st_/);
    for (const query of [
      'mutation { login(input: { handle: "returner", password: "correct horse" }) { token } logout { userErrors { code } } }',
      'mutation { ...a } fragment a on Mutation { login(input: { handle: "returner", password: "correct horse" }) { token } }',
      '{ publicTimeline { edges { cursor } } }',
    ]) {
      expect(await system.request(query, {}, token)).toMatchObject({
        status: 401,
        data: null,
        errors: [{ extensions: { code: 'UNAUTHENTICATED' } }],
      });
    }
  });

  test('that ends within a batch is invalid for the rest of the batch', async () => {
    const { token } = await system.register('batch_leaver');
    const batch = ['{ viewer { handle } }', 'mutation { logout { userErrors { code } } }', '{ viewer { handle } }'].map((query) => ({
      query,
    }));
    const { body } = await system.post(JSON.stringify(batch), { 'content-type': 'application/json', authorization: `Bearer ${token}` });
    expect(body).toMatchObject([
      { data: { viewer: { handle: 'batch_leaver' } } },
      { data: { logout: { userErrors: [] } } },
      { errors: [{ extensions: { code: 'UNAUTHENTICATED' } }] },
    ]);
  });

  test('rejects an altered, expired or forged token', async () => {
    const { token } = await system.register('careful');
    const last = token.at(-1) === 'A' ? 'E' : 'A';
    for (const invalidToken of [
      token.slice(0, -1) + last,
      token.slice(0, -1),
      `${token}A`,
      'st_',
      'x',
      'null',
      "' or 1=1 --",
      `${token} ${token}`,
    ]) {
      expect((await system.request('{ viewer { handle } }', {}, invalidToken)).errors.map((error) => error.extensions?.code)).toEqual([
        'UNAUTHENTICATED',
      ]);
    }
    await system.database.query({
      text: 'update starling.sessions set expires_at = 1 where token_hash = sha256($1::bytea)',
      values: [Buffer.from(token)],
    });
    expect((await system.request('{ viewer { handle } }', {}, token)).status).toBe(401);
    const [stored] = await system.database.query<{ found: string }>({
      text: `select count(*) as found from starling.sessions s where s::text like '%' || $1 || '%'`,
      values: [token.slice(3)],
    });
    expect(stored?.found).toBe('0');
  });

  test('is rejected if its user does not exist', async () => {
    const { token } = await system.services.sessions.open('00000000-0000-5000-8000-000000000000' as never);
    for (const query of [
      '{ viewer { id } }',
      '{ homeTimeline { edges { cursor } } }',
      'mutation { createPost(input: { text: "x" }) { position } }',
    ]) {
      const { errors } = await system.request(query, {}, token);
      expect(errors.map((error) => error.extensions?.code)).toEqual(['UNAUTHENTICATED']);
    }
  });
});

describe('posting', { tags: 'journey' }, () => {
  const createDocument =
    'mutation ($input: CreatePostInput!) { createPost(input: $input) { post { id text author { handle postCount } } commandId position userErrors { code message field } } }';
  const deleteDocument =
    'mutation ($input: DeletePostInput!) { deletePost(input: $input) { deletedId commandId position userErrors { code field } } }';
  let token: string;
  beforeAll(async () => ({ token } = await system.register('poster')));
  const create = async (input: object) => (await system.gql(createDocument, { input }, token)).createPost;

  test('returns the post with its author’s updated post count', async () => {
    const payload = await create({ text: 'Hello, wörld! 👩‍👩‍👧' });
    expect(payload).toMatchObject({ post: { text: 'Hello, wörld! 👩‍👩‍👧', author: { handle: 'poster', postCount: 1 } }, userErrors: [] });
    expect(payload.position).toEqual(expect.any(String));
  });

  test('is idempotent for the same command id', async () => {
    const first = await create({ text: 'once', commandId: 'post-1' });
    const again = await create({ text: 'once', commandId: 'post-1' });
    expect(again).toEqual(first);
    expect((await create({ text: 'twice', commandId: 'post-1' })).userErrors).toEqual([
      {
        code: 'command-id-reused',
        message:
          'This commandId was already used with different input. A retry must repeat the input exactly, and a new request needs a new id.',
        field: ['input', 'commandId'],
      },
    ]);
    const { user } = await system.gql('{ user(handle: "poster") { postCount } }');
    expect(user.postCount).toBe(2);
  });

  test.each([
    ['an empty text', '', 'post-empty'],
    ['only white space', ' \n\t ', 'post-empty'],
    ['501 graphemes', '👩‍👩‍👧'.repeat(501), 'post-too-long'],
    ['a letter with ten thousand combining accents', `a${'\u0301'.repeat(10_000)}`, 'post-too-long'],
  ])('rejects %s', async (_, text, code) => {
    expect(await create({ text })).toMatchObject({ post: null, position: null, userErrors: [{ code, field: ['input', 'text'] }] });
  });

  test('accepts 500 graphemes unchanged', async () => {
    const text = `${'é'.repeat(499)}👍🏽`;
    expect((await create({ text })).post.text).toBe(text);
  });

  test('rejects NUL and unpaired surrogates', async () => {
    for (const text of ['a\0b', 'a\ud800b']) {
      const { errors, data } = await system.request(createDocument, { input: { text } }, token);
      expect(data).toBeNull();
      expect(errors[0]).toMatchObject({ path: ['createPost'], extensions: { code: 'BAD_USER_INPUT' } });
    }
  });

  test('rejects a one-megabyte request before parsing it', async () => {
    const response = await system.request(createDocument, { input: { text: 'x'.repeat(1_000_000) } }, token);
    expect(response).toEqual({
      status: 413,
      data: null,
      extensions: {},
      errors: [
        {
          message: 'The request is too large. The limit is 131072 bytes.',
          extensions: { code: 'BAD_USER_INPUT', messageId: 'error.requestTooLarge', messageParameters: [{ name: 'max', value: '131072' }] },
        },
      ],
    });
  });

  test('accepts a reply only if its parent exists', async () => {
    const parent = await system.createPost(token, 'parent');
    expect((await create({ text: 'child', inReplyTo: parent.id })).userErrors).toEqual([]);
    for (const inReplyTo of ['01912d68-783e-7a03-8467-5661c1243ad4', 'nonsense']) {
      expect((await create({ text: 'orphan', inReplyTo })).userErrors).toMatchObject([
        { code: 'post-not-found', field: ['input', 'inReplyTo'] },
      ]);
    }
  });

  test('returns the original result for a retried reply, even after its parent was deleted', async () => {
    const other = await system.register('short_of_words');
    const parent = await system.createPost(other.token, 'soon gone');
    const reply = { text: 'well said', inReplyTo: parent.id, commandId: 'answer-1' };
    const first = await create(reply);
    const { deletePost } = await system.gql(deleteDocument, { input: { id: parent.id } }, other.token);
    const find = 'query ($id: ID!, $atLeast: Position) { post(id: $id, atLeast: $atLeast) { id } }';
    expect((await system.gql(find, { id: parent.id, atLeast: deletePost.position })).post).toBeNull();
    expect(await create(reply)).toEqual(first);
    expect((await create({ ...reply, text: 'what?' })).userErrors).toMatchObject([{ code: 'command-id-reused' }]);
    expect(await create({ ...reply, commandId: 'answer-2' })).toMatchObject({
      post: null,
      position: null,
      userErrors: [{ code: 'post-not-found', field: ['input', 'inReplyTo'] }],
    });
  });

  test('lets only the author delete a post, and accepts a repeated deletion', async () => {
    const post = await system.createPost(token, 'short-lived');
    const other = await system.register('bystander');
    const remove = async (id: string, by: string) => (await system.gql(deleteDocument, { input: { id } }, by)).deletePost;
    expect((await remove(post.id, other.token)).userErrors).toEqual([{ code: 'not-the-author', field: ['input', 'id'] }]);
    const removed = await remove(post.id, token);
    expect(removed).toMatchObject({ deletedId: post.id, userErrors: [] });
    const gone = await system.gql('query ($id: ID!, $atLeast: Position) { post(id: $id, atLeast: $atLeast) { id } }', {
      id: post.id,
      atLeast: removed.position,
    });
    expect(gone.post).toBeNull();
    expect(await remove(post.id, token)).toMatchObject({ deletedId: post.id, userErrors: [] });
    expect((await remove(post.id, other.token)).userErrors).toEqual([{ code: 'post-not-found', field: ['input', 'id'] }]);
    expect((await remove('nonsense', token)).userErrors).toEqual([{ code: 'post-not-found', field: ['input', 'id'] }]);
  });

  test('requires a login', async () => {
    const { errors, status, data } = await system.request(createDocument, { input: { text: 'anonymous' } });
    expect({ status, data, errors }).toEqual({
      status: 200,
      data: null,
      errors: [
        {
          message: 'Log in first. API clients send the header "Authorization: Bearer TOKEN".',
          path: ['createPost'],
          locations: [{ line: 1, column: 39 }],
          extensions: { code: 'UNAUTHENTICATED', messageId: 'error.loginRequired', messageParameters: [] },
        },
      ],
    });
  });
});

describe('following', { tags: 'journey' }, () => {
  const document = (field: string) =>
    `mutation ($handle: String!) { ${field}(input: { handle: $handle }) { user { handle followerCount viewerFollows } viewer { handle followingCount followsViewer } position userErrors { code field } } }`;

  test('returns updated counts for both users after a follow and an unfollow', async () => {
    const fan = await system.register('fan');
    await system.register('star');
    const { follow } = await system.gql(document('follow'), { handle: 'STAR' }, fan.token);
    const followed = {
      user: { handle: 'star', followerCount: 1, viewerFollows: true },
      viewer: { handle: 'fan', followingCount: 1, followsViewer: false },
    };
    expect(follow).toEqual({ ...followed, position: expect.any(String), userErrors: [] });
    const again = (await system.gql(document('follow'), { handle: 'star' }, fan.token)).follow;
    expect(again).toEqual({ ...followed, position: follow.position, userErrors: [] });
    const { unfollow } = await system.gql(document('unfollow'), { handle: 'star' }, fan.token);
    expect(unfollow.user).toEqual({ handle: 'star', followerCount: 0, viewerFollows: false });
  });

  test('rejects the viewer’s own handle, an unknown handle and an invalid handle', async () => {
    const { token } = await system.register('loner');
    for (const [handle, code] of [
      ['loner', 'cannot-follow-self'],
      ['nobody_at_all', 'user-not-found'],
      ['\u212Aelvin', 'user-not-found'],
      ['', 'user-not-found'],
    ] as const) {
      const { follow } = await system.gql(document('follow'), { handle }, token);
      expect(follow).toEqual({ user: null, viewer: null, position: null, userErrors: [{ code, field: ['input', 'handle'] }] });
    }
  });

  test('returns each mutation’s own result when a document has several', async () => {
    const { token } = await system.register('busy');
    const both = `mutation { a: follow(input: { handle: "star" }) { viewer { followingCount } } b: follow(input: { handle: "fan" }) { viewer { followingCount } } }`;
    expect(await system.gql(both, {}, token)).toEqual({ a: { viewer: { followingCount: 1 } }, b: { viewer: { followingCount: 2 } } });
  });

  test('executes several mutations in order, even after the document is compiled', async () => {
    const { token } = await system.register('wavering');
    const threeSteps = `mutation {
      a: follow(input: { handle: "star" }) { viewer { followingCount } user { viewerFollows } }
      b: unfollow(input: { handle: "star" }) { viewer { followingCount } user { viewerFollows } }
      c: follow(input: { handle: "wavering" }) { viewer { followingCount } userErrors { code } } }`;
    for (let time = 0; time < 5; time++) {
      expect(await system.gql(threeSteps, {}, token)).toEqual({
        a: { viewer: { followingCount: 1 }, user: { viewerFollows: true } },
        b: { viewer: { followingCount: 0 }, user: { viewerFollows: false } },
        c: { viewer: null, userErrors: [{ code: 'cannot-follow-self' }] },
      });
    }
  });
});
