import { once } from 'node:events';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { operations } from '../../scripts/reference/schema.ts';
import { endpoints } from '../../src/api/rest/endpoints/all.ts';
import { gql, gqlResponse } from '../support/graphql-client.ts';
import { subscribeLive } from '../support/live-entries.ts';
import { createUserToken, ensureUser, gqlAs, serverKey } from '../support/server-api.ts';
import { userClient, type CreatedPost } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { codesIn, documentFor } from './graphql/minimal-operation.ts';

let system: WholeSystem;
let url: string;
let token: string;
let post: CreatedPost;

beforeAll(async () => {
  system = await startWholeSystem({ backendOnly: 'true', serverKeys: serverKey });
  [url] = system.urls;
  await ensureUser(url, '1', { handle: 'other', name: 'Canary' });
  ({ token } = await createUserToken(url, '1'));
  post = await userClient(url, 'other', token).post('Canary');
});
afterAll(() => system?.stop());

const operationsOf = (type: string) => operations.filter(({ root }) => root.name === type);

test('anonymous clients can run only the queries that logging in needs', { tags: 'journey' }, async () => {
  const allowed: string[] = [];
  for (const operation of operationsOf('Query'))
    if (!codesIn(await gqlResponse(url, documentFor(operation, post.id))).includes('UNAUTHENTICATED')) allowed.push(operation.field.name);
  expect(allowed.sort()).toEqual(['about', 'accountLink', 'identityProvider', 'sendsMail', 'setupLink', 'viewer', 'viewerRole']);
});

test('anonymous clients cannot subscribe to anything', async () => {
  for (const operation of operationsOf('Subscription')) {
    const live = subscribeLive(`${url.replace('http', 'ws')}/graphql`, 'result', { query: documentFor(operation, post.id) });
    expect(await eventually(() => live.failure, operation.name)).toMatchObject([{ extensions: { code: 'UNAUTHENTICATED' } }]);
  }
});

test('a user token or a server key can read and subscribe, and a compiled query stays closed', async () => {
  const query = '{ publicTimeline { edges { node { text } } pageInfo { position } } }';
  for (let round = 0; round < 20; round++)
    for (const credential of [token, serverKey]) expect(JSON.stringify(await gql(url, query, {}, credential))).toContain('Canary');
  expect(await gqlResponse(url, query)).toMatchObject({ data: null, errors: [{ message: expect.stringContaining('anonymous access') }] });
  const { position } = (await gql(url, query, {}, token)).publicTimeline.pageInfo;
  const user = userClient(url, 'other', token);
  const live = user.listen(`publicTimeline(since: "${position}") { node { text } }`);
  await user.post('Live');
  expect(await eventually(() => live.entries[0], 'the post arrives')).toEqual({ node: { text: 'Live' } });
});

test('only a server key can list the members', async () => {
  await ensureUser(url, 'quiet', { handle: 'quiet' });
  await system.caughtUp();
  const query = '{ directory { edges { node { handle } } } }';
  expect(JSON.stringify(await gqlAs(url, '1', query))).toContain('quiet');
  expect(codesIn(await gqlResponse(url, query, {}, token))).toEqual(['FORBIDDEN']);
  expect(await gql(url, '{ suggestions { user { handle } } }', {}, token)).toEqual({ suggestions: [] });
});

test('REST reads need credentials', async () => {
  for (const { path, input = {} } of endpoints.filter(({ method }) => method === 'GET')) {
    const query = new URLSearchParams(Object.entries(input).map(([name, { example }]): [string, string] => [name, example]));
    const response = await fetch(`${url}/rest${path.replaceAll(/:\w+/g, post.id)}?${query.toString()}`);
    expect(response.status, path).toBe(401);
  }
  const response = await fetch(`${url}/rest/user?user_id=other`, { headers: { authorization: `Bearer ${serverKey}` } });
  expect(await response.json()).toMatchObject({ display_name: 'Canary' });
});

test('nobody can sign up, or learn which handles exist by trying', async () => {
  for (const handle of ['newcomer', 'other'])
    expect(await userClient(url, handle).act('register', `handle: "${handle}", password: "correct horse"`)).toBe('registration-closed');
  expect(await gql(url, '{ about { joining } }')).toEqual({ about: { joining: 'CLOSED' } });
});

test('the URLs of posts and users lead to a login page, whether or not they exist', async () => {
  for (const path of ['/@other', '/@nobody', new URL(post.url).pathname]) {
    const response = await fetch(url + path);
    expect(response.status, path).toBe(200);
    expect(await response.text()).not.toContain('Canary');
  }
});

test('the Mastodon API and discovery are not found', async () => {
  const webfinger = `/.well-known/webfinger?resource=acct:other@${new URL(url).host}`;
  for (const path of ['/api/v1/timelines/public', '/api/v2/instance', webfinger]) {
    const response = await fetch(url + path);
    expect(response.status, path).toBe(404);
    expect(await response.text()).not.toContain('Canary');
  }
  const socket = new WebSocket(`${url.replace('http', 'ws')}/api/v1/streaming?stream=public&access_token=${token}`);
  await expect(once(socket, 'open')).rejects.toThrow('404');
});
