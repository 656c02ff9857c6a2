import { gzipSync } from 'node:zlib';
import { Validator } from '@seriousme/openapi-schema-validator';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { eventually } from '../support/wait-for.ts';
import { startSystem, type System } from '../integration/gateway/system.ts';

let system: System;
beforeAll(async () => {
  system = await startSystem();
});
afterAll(() => system?.stop());

type Parameters = Record<string, string>;

/** Sends a request as a shell script would, with a form body and a bearer token. */
async function send(method: string, path: string, { token, form, key }: { token?: string; form?: Parameters; key?: string } = {}) {
  const response = await fetch(`${system.url}/rest${path}`, {
    method,
    headers: { ...(token && { authorization: `Bearer ${token}` }), ...(key && { 'idempotency-key': key }) },
    ...(form && { body: new URLSearchParams(form) }),
  });
  // oxlint-disable-next-line typescript/no-explicit-any -- the shape depends on the endpoint
  const body = (await response.json()) as any;
  return { status: response.status, link: response.headers.get('link'), headers: response.headers, body };
}

async function signUp(name: string) {
  const password = 'correct horse';
  const { body: user } = await send('POST', '/user', { form: { name, password } });
  const { body: session } = await send('POST', '/session', { form: { name, password } });
  return { id: user.user_id as string, token: session.token as string };
}

test('two users can post, follow and read timelines', { tags: 'journey' }, async () => {
  const ada = await signUp('ada');
  const bob = await signUp('bob');
  const written = await send('POST', '/tweet/ada', { token: ada.token, form: { tweet: 'Hello, sky' } });
  expect(written).toMatchObject({ status: 200, body: { tweet: 'Hello, sky', name: 'ada', user_id: ada.id } });
  await send('POST', `/tweet/${bob.id}`, { token: bob.token, form: { tweet: 'My own' } });

  expect((await send('POST', '/follow/bob', { token: bob.token, form: { followee_id: ada.id } })).body).toEqual({
    user_id: ada.id,
    name: 'ada',
  });
  expect((await send('GET', '/follow/bob')).body).toEqual([{ user_id: ada.id, name: 'ada' }]);
  expect((await send('GET', '/feed/bob', { token: bob.token })).body).toEqual([written.body]);
  expect((await send('GET', `/tweet/${bob.id}`)).body).toMatchObject([{ tweet: 'My own' }]);
  expect((await send('GET', `/user?user_id=${ada.id}`)).body).toMatchObject({ name: 'ada' });

  await send('DELETE', '/tweet/ada', { token: ada.token, form: { tweet_id: written.body.tweet_id } });
  expect((await send('GET', '/feed/bob', { token: bob.token })).body).toEqual([]);
  await send('DELETE', '/follow/bob?followee_id=ada', { token: bob.token });
  expect((await send('GET', '/follow/bob')).body).toEqual([]);
  expect((await send('DELETE', '/session', { token: ada.token })).body).toEqual({ ended: true });
  expect((await send('POST', '/tweet/ada', { token: ada.token, form: { tweet: 'x' } })).status).toBe(401);
});

test('deleting an account requires its password, and does not free its name', async () => {
  const { token } = await signUp('gone');
  expect(await send('DELETE', '/user', { token, form: { password: 'a wrong one' } })).toMatchObject({
    status: 401,
    body: { code: 'wrong-credentials' },
  });
  expect((await send('DELETE', '/user', { token, form: { password: 'correct horse' } })).body).toEqual({ deleted: true });
  await eventually(async () => (await send('GET', '/user?user_id=gone')).status === 404, 'the account is no longer found');
  expect((await send('POST', '/user', { form: { name: 'gone', password: 'another one' } })).body).toMatchObject({ code: 'handle-taken' });
});

test('every page except the last links to the next', async () => {
  const { token } = await signUp('lists');
  for (const tweet of ['one', 'two', 'three']) await send('POST', '/tweet/lists', { token, form: { tweet } });
  const first = await send('GET', '/tweet/lists?limit=2');
  expect(first.body.map(({ tweet }: { tweet: string }) => tweet)).toEqual(['three', 'two']);
  const [, next] = /^<(.+)>; rel="next"$/.exec(first.link!)!;
  const last = await send('GET', `/tweet/lists${next}`);
  expect([last.body.map(({ tweet }: { tweet: string }) => tweet), last.link]).toEqual([['one'], null]);
});

test('repeating an Idempotency-Key creates only one post', async () => {
  const { token } = await signUp('twice');
  const once = { token, form: { tweet: 'once' }, key: 'a key' };
  const [first, second] = [await send('POST', '/tweet/twice', once), await send('POST', '/tweet/twice', once)];
  expect(second.body).toEqual(first.body);
  expect((await send('GET', '/tweet/twice')).body).toHaveLength(1);
  expect(await send('POST', '/tweet/twice', { ...once, form: { tweet: 'another' } })).toMatchObject({
    status: 409,
    body: { code: 'command-id-reused' },
  });
});

describe('returns a status, a code and a message for', () => {
  let eve: { id: string; token: string };
  beforeAll(async () => {
    await signUp('mallory');
    eve = await signUp('eve');
  });

  test.each([
    ['posting as another user', 'POST', '/tweet/mallory', { tweet: 'x' }, 403, 'FORBIDDEN'],
    ['following as another user', 'POST', '/follow/mallory', { followee_id: 'eve' }, 403, 'FORBIDDEN'],
    ["reading another user's feed", 'GET', '/feed/mallory', undefined, 403, 'FORBIDDEN'],
    ['a missing input', 'POST', '/tweet/eve', {}, 400, 'BAD_USER_INPUT'],
    ['an empty tweet', 'POST', '/tweet/eve', { tweet: ' ' }, 422, 'post-empty'],
    ['a user who does not exist', 'GET', '/user?user_id=nobody_here', undefined, 404, 'user-not-found'],
    ['an id of another kind', 'GET', '/user?user_id=0196a2f0-0000-7000-8000-000000000000', undefined, 404, 'user-not-found'],
    ['a tweet that does not exist', 'DELETE', '/tweet/eve?tweet_id=0196a2f0-0000-7000-8000-000000000000', undefined, 404, 'post-not-found'],
    ['a taken name', 'POST', '/user', { name: 'eve', password: 'another one' }, 409, 'handle-taken'],
    ['a wrong password', 'POST', '/session', { name: 'eve', password: 'another one' }, 401, 'wrong-credentials'],
    ['a page size above the limit', 'GET', '/tweet/eve?limit=101', undefined, 400, 'BAD_USER_INPUT'],
    ['an invalid cursor', 'GET', '/tweet/eve?after=nonsense', undefined, 400, 'CURSOR_INVALID'],
    ['an unknown path', 'GET', '/tweets', undefined, 404, 'BAD_USER_INPUT'],
    ['no path', 'GET', '/', undefined, 404, 'BAD_USER_INPUT'],
  ] as const)('%s', async (_, method, path, form, status, code) => {
    const response = await send(method, path, { token: eve.token, ...(form && { form }) });
    expect(response).toMatchObject({ status, body: { status, code, message: expect.stringMatching(/\w.*\.$/) } });
  });

  test('an unauthenticated request', async () => {
    expect(await send('GET', '/feed/eve')).toMatchObject({ status: 401, body: { code: 'UNAUTHENTICATED' } });
    expect((await send('GET', '/feed/eve', { token: 'nonsense' })).status).toBe(401);
  });
});

test("accepts JSON bodies, even with curl's default form content type", async () => {
  const { token } = await signUp('json');
  for (const type of ['application/json', 'application/x-www-form-urlencoded']) {
    const body = JSON.stringify({ tweet: 'as JSON' });
    const headers = { authorization: `Bearer ${token}`, 'content-type': type };
    expect((await fetch(`${system.url}/rest/tweet/json`, { method: 'POST', headers, body })).status).toBe(200);
  }
  const broken = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '[1' };
  expect((await fetch(`${system.url}/rest/session`, broken)).status).toBe(400);
  const zipped = {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'content-encoding': 'gzip' },
    body: gzipSync(JSON.stringify({ tweet: 'x' })),
  };
  const rejected = await fetch(`${system.url}/rest/tweet/json`, zipped);
  expect([rejected.status, await rejected.json()]).toMatchObject([415, { message: expect.stringContaining('without compression') }]);
  const xml = { method: 'POST', headers: { 'content-type': 'application/xml' }, body: '<a/>' };
  expect((await fetch(`${system.url}/rest/session`, xml)).status).toBe(415);
});

test('the OpenAPI document is valid', async () => {
  const { body } = await send('GET', '/openapi.json');
  expect(await new Validator().validate(body)).toEqual({ valid: true });
  // Build the URL as a generated client would.
  const server = new URL(body.servers[0].url, `${system.url}/rest/openapi.json`).href;
  expect((await fetch(`${server}/status`)).status).toBe(200);
  const keyed = Object.entries(body.paths).flatMap(([path, operations]) =>
    Object.entries(operations as Record<string, { parameters?: { name: string }[] }>)
      .filter(([, { parameters }]) => parameters?.some(({ name }) => name === 'Idempotency-Key'))
      .map(([method]) => `${method} ${path}`),
  );
  expect(keyed).toContain('delete /tweet/{user_id}');
  expect(keyed).not.toContain('post /session');
});

test('serves the status and the documentation page', async () => {
  expect((await send('GET', '/status')).body).toMatchObject({ status: 'ready' });
  const page = await fetch(`${system.url}/rest/docs`);
  expect([page.headers.get('content-type'), (await page.text()).includes(`${system.url}/rest/feed/ada`)]).toEqual([
    'text/html; charset=utf-8',
    true,
  ]);
});

test('retrying a tweet that has been deleted responds with 404 and does not restore it', async () => {
  const { token } = await signUp('retry');
  const request = { token, form: { tweet: 'oops' }, key: 'a key' };
  const { body } = await send('POST', '/tweet/retry', request);
  await send('DELETE', '/tweet/retry', { token, form: { tweet_id: body.tweet_id } });
  expect(await send('POST', '/tweet/retry', request)).toMatchObject({ status: 404, body: { code: 'post-not-found' } });
  expect((await send('GET', '/tweet/retry')).body).toEqual([]);
});

test('an invalid token is ignored only for signing up and logging in', async () => {
  const request = { token: 'st_expired', form: { name: 'returning', password: 'correct horse' } };
  expect((await send('POST', '/user', request)).status).toBe(200);
  expect((await send('POST', '/session', request)).status).toBe(200);
  expect((await send('GET', '/tweet/returning', { token: request.token })).status).toBe(401);
});
