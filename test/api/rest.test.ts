import { gzipSync } from 'node:zlib';
import { Validator } from '@seriousme/openapi-schema-validator';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { eventually } from '../support/wait-for.ts';
import { startSystem } from '../integration/gateway/system.ts';
import type { System } from '../integration/gateway/system.ts';

let system: System;
beforeAll(async () => {
  system = await startSystem();
});
afterAll(() => system?.stop());

type Parameters = Record<string, string>;

/** As a shell script would: a form, and the token in a header. */
async function ask(method: string, path: string, { token, form, key }: { token?: string; form?: Parameters; key?: string } = {}) {
  const response = await fetch(`${system.url}/rest${path}`, {
    method,
    headers: { ...(token && { authorization: `Bearer ${token}` }), ...(key && { 'idempotency-key': key }) },
    ...(form && { body: new URLSearchParams(form) }),
  });
  // oxlint-disable-next-line typescript/no-explicit-any -- as the endpoint shapes it
  const body = (await response.json()) as any;
  return { status: response.status, link: response.headers.get('link'), headers: response.headers, body };
}

async function signUp(name: string) {
  const password = 'correct horse';
  const { body: user } = await ask('POST', '/user', { form: { name, password } });
  const { body: session } = await ask('POST', '/session', { form: { name, password } });
  return { id: user.user_id as string, token: session.token as string };
}

test('two people write, follow and read', async () => {
  const ada = await signUp('ada');
  const bob = await signUp('bob');
  const written = await ask('POST', '/tweet/ada', { token: ada.token, form: { tweet: 'Hello, sky' } });
  expect(written).toMatchObject({ status: 200, body: { tweet: 'Hello, sky', name: 'ada', user_id: ada.id } });
  await ask('POST', `/tweet/${bob.id}`, { token: bob.token, form: { tweet: 'My own' } });

  expect((await ask('POST', '/follow/bob', { token: bob.token, form: { followee_id: ada.id } })).body).toEqual({
    user_id: ada.id,
    name: 'ada',
  });
  expect((await ask('GET', '/follow/bob')).body).toEqual([{ user_id: ada.id, name: 'ada' }]);
  expect((await ask('GET', '/feed/bob', { token: bob.token })).body).toEqual([written.body]);
  expect((await ask('GET', `/tweet/${bob.id}`)).body).toMatchObject([{ tweet: 'My own' }]);
  expect((await ask('GET', `/user?user_id=${ada.id}`)).body).toMatchObject({ name: 'ada' });

  await ask('DELETE', '/tweet/ada', { token: ada.token, form: { tweet_id: written.body.tweet_id } });
  expect((await ask('GET', '/feed/bob', { token: bob.token })).body).toEqual([]);
  await ask('DELETE', '/follow/bob?followee_id=ada', { token: bob.token });
  expect((await ask('GET', '/follow/bob')).body).toEqual([]);
  expect((await ask('DELETE', '/session', { token: ada.token })).body).toEqual({ ended: true });
  expect((await ask('POST', '/tweet/ada', { token: ada.token, form: { tweet: 'x' } })).status).toBe(401);
});

test('an account is deleted with its password, and its name stays taken', async () => {
  const { token } = await signUp('gone');
  expect(await ask('DELETE', '/user', { token, form: { password: 'a wrong one' } })).toMatchObject({
    status: 401,
    body: { code: 'wrong-credentials' },
  });
  expect((await ask('DELETE', '/user', { token, form: { password: 'correct horse' } })).body).toEqual({ deleted: true });
  await eventually(async () => (await ask('GET', '/user?user_id=gone')).status === 404, 'nobody finds it');
  expect((await ask('POST', '/user', { form: { name: 'gone', password: 'another one' } })).body).toMatchObject({ code: 'handle-taken' });
});

test('a list links to its next page until its end', async () => {
  const { token } = await signUp('lists');
  for (const tweet of ['one', 'two', 'three']) await ask('POST', '/tweet/lists', { token, form: { tweet } });
  const first = await ask('GET', '/tweet/lists?limit=2');
  expect(first.body.map(({ tweet }: { tweet: string }) => tweet)).toEqual(['three', 'two']);
  const [, next] = /^<(.+)>; rel="next"$/.exec(first.link!)!;
  const last = await ask('GET', `/tweet/lists${next}`);
  expect([last.body.map(({ tweet }: { tweet: string }) => tweet), last.link]).toEqual([['one'], null]);
});

test('the same Idempotency-Key writes once', async () => {
  const { token } = await signUp('twice');
  const once = { token, form: { tweet: 'once' }, key: 'a key' };
  const [first, second] = [await ask('POST', '/tweet/twice', once), await ask('POST', '/tweet/twice', once)];
  expect(second.body).toEqual(first.body);
  expect((await ask('GET', '/tweet/twice')).body).toHaveLength(1);
  expect(await ask('POST', '/tweet/twice', { ...once, form: { tweet: 'another' } })).toMatchObject({
    status: 409,
    body: { code: 'command-id-reused' },
  });
});

describe('refuses, with a status, a code and a sentence,', () => {
  let eve: { id: string; token: string };
  beforeAll(async () => {
    await signUp('mallory');
    eve = await signUp('eve');
  });

  test.each([
    ['writing for somebody else', 'POST', '/tweet/mallory', { tweet: 'x' }, 403, 'FORBIDDEN'],
    ['following for somebody else', 'POST', '/follow/mallory', { followee_id: 'eve' }, 403, 'FORBIDDEN'],
    ['the feed of somebody else', 'GET', '/feed/mallory', undefined, 403, 'FORBIDDEN'],
    ['a missing input', 'POST', '/tweet/eve', {}, 400, 'BAD_USER_INPUT'],
    ['an empty tweet', 'POST', '/tweet/eve', { tweet: ' ' }, 422, 'post-empty'],
    ['a user who does not exist', 'GET', '/user?user_id=nobody_here', undefined, 404, 'user-not-found'],
    ['an id of another kind', 'GET', '/user?user_id=0196a2f0-0000-7000-8000-000000000000', undefined, 404, 'user-not-found'],
    ['a tweet that does not exist', 'DELETE', '/tweet/eve?tweet_id=0196a2f0-0000-7000-8000-000000000000', undefined, 404, 'post-not-found'],
    ['a taken name', 'POST', '/user', { name: 'eve', password: 'another one' }, 409, 'handle-taken'],
    ['a wrong password', 'POST', '/session', { name: 'eve', password: 'another one' }, 401, 'wrong-credentials'],
    ['too long a page', 'GET', '/tweet/eve?limit=101', undefined, 400, 'BAD_USER_INPUT'],
    ['a cursor of another list', 'GET', '/tweet/eve?after=nonsense', undefined, 400, 'CURSOR_INVALID'],
    ['another path', 'GET', '/tweets', undefined, 404, 'BAD_USER_INPUT'],
    ['no path', 'GET', '/', undefined, 404, 'BAD_USER_INPUT'],
  ] as const)('%s', async (_, method, path, form, status, code) => {
    const answer = await ask(method, path, { token: eve.token, ...(form && { form }) });
    expect(answer).toMatchObject({ status, body: { status, code, message: expect.stringMatching(/\w.*\.$/) } });
  });

  test('who is not signed in', async () => {
    expect(await ask('GET', '/feed/eve')).toMatchObject({ status: 401, body: { code: 'UNAUTHENTICATED' } });
    expect((await ask('GET', '/feed/eve', { token: 'nonsense' })).status).toBe(401);
  });
});

test('bodies may be JSON, also where curl calls it a form', async () => {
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
  const refused = await fetch(`${system.url}/rest/tweet/json`, zipped);
  expect([refused.status, await refused.json()]).toMatchObject([415, { message: expect.stringContaining('without compression') }]);
  const xml = { method: 'POST', headers: { 'content-type': 'application/xml' }, body: '<a/>' };
  expect((await fetch(`${system.url}/rest/session`, xml)).status).toBe(415);
});

test('the OpenAPI document is valid', async () => {
  const { body } = await ask('GET', '/openapi.json');
  expect(await new Validator().validate(body)).toEqual({ valid: true });
  // As generated clients put an address together.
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

test('status and page are there', async () => {
  expect((await ask('GET', '/status')).body).toMatchObject({ status: 'ready' });
  const page = await fetch(`${system.url}/rest/docs`);
  expect([page.headers.get('content-type'), (await page.text()).includes(`${system.url}/rest/feed/ada`)]).toEqual([
    'text/html; charset=utf-8',
    true,
  ]);
});

test('retrying a tweet that has been deleted responds with 404 and does not restore it', async () => {
  const { token } = await signUp('retry');
  const request = { token, form: { tweet: 'oops' }, key: 'a key' };
  const { body } = await ask('POST', '/tweet/retry', request);
  await ask('DELETE', '/tweet/retry', { token, form: { tweet_id: body.tweet_id } });
  expect(await ask('POST', '/tweet/retry', request)).toMatchObject({ status: 404, body: { code: 'post-not-found' } });
  expect((await ask('GET', '/tweet/retry')).body).toEqual([]);
});

test('an invalid token is ignored only for registering and signing in', async () => {
  const request = { token: 'st_expired', form: { name: 'returning', password: 'correct horse' } };
  expect((await ask('POST', '/user', request)).status).toBe(200);
  expect((await ask('POST', '/session', request)).status).toBe(200);
  expect((await ask('GET', '/tweet/returning', { token: request.token })).status).toBe(401);
});
