import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { compilation } from '../../../../src/gateway/graphql/compiled-operations.ts';
import { quiet } from '../../../support/archives.ts';
import type { GraphqlResponse } from '../../../support/graphql-client.ts';
import { appAt } from '../../../support/mastodon-app.ts';
import { actingHeaders, createUserToken, ensureUser, serverKey } from '../../../support/server-api.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { signUp, userClient, type UserClient } from '../../../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { readZip } from '../../../support/zip.ts';

// Backup, restore and erasure are covered by test/network/data-lifecycle.slow.test.ts.

interface Payload {
  readonly post: { readonly id: string; readonly url: string; readonly data: unknown; readonly edits: unknown };
  readonly position: string;
  readonly userErrors: unknown;
}

const run = { meters: 5_000.5, note: 'é "🏃"\u2028', splits: [1, null, { uphill: true }] };
const payload = '{ post { id url text data edits { data } } position userErrors { code } }';
const createMutation = `mutation ($input: CreatePostInput!) { it: createPost(input: $input) ${payload} }`;
let system: WholeSystem;
let url: string;
let ada: UserClient, reader: UserClient, warden: UserClient;

beforeAll(async () => {
  system = await startWholeSystem({ serverKeys: serverKey, operators: 'warden' });
  [url] = system.urls;
  [reader] = await signUp(url, 'reader');
  await ensureUser(url, 'user-42', { handle: 'ada' });
  ada = userClient(url, 'ada', (await createUserToken(url, 'user-42')).token);
  const input = { handle: 'warden', password: 'correct horse battery' };
  await system.runOperation({ job: 'create-user', arguments: input }, quiet);
  const { login } = await reader.ask('mutation ($input: LoginInput!) { login(input: $input) { token } }', { input });
  warden = userClient(url, 'warden', login.token);
});
afterAll(() => system.stop());

/** The variables are text, so that a test can send what `JSON.stringify` cannot produce. */
async function sendAsServer(query: string, variables = '{}') {
  const headers = { ...actingHeaders('user-42'), 'content-type': 'application/json' };
  const response = await fetch(`${url}/graphql`, {
    method: 'POST',
    headers,
    body: `{"query":${JSON.stringify(query)},"variables":${variables}}`,
  });
  const { data, errors: [error] = [] } = (await response.json()) as Partial<GraphqlResponse<{ it: Payload }>>;
  if (error) throw new Error(`${error.extensions?.code} ${error.message}`);
  return data!.it;
}

const create = (input?: object) => sendAsServer(createMutation, JSON.stringify({ input: { text: 'Run', data: run, ...input } }));
const edit = (input: object) =>
  sendAsServer(`mutation ($input: EditPostInput!) { it: editPost(input: $input) ${payload} }`, JSON.stringify({ input }));
const createWithLiteral = (data: string) => sendAsServer(`mutation { it: createPost(input: { text: "", data: ${data} }) ${payload} }`);
const statusPath = (post: { url: string }) => `statuses/${post.url.split('/').at(-1)}`;

describe('writing', () => {
  test('requires a server key', async () => {
    const { id } = (await create()).post;
    await expect(ada.post('Run', { data: run })).rejects.toThrow(/FORBIDDEN.*server key/);
    for (const data of ['{}', 'null']) await expect(ada.act('editPost', `id: "${id}", data: ${data}`)).rejects.toThrow('FORBIDDEN');
    await ada.post('Generated clients send null for unset fields', { data: null });
  });

  test('accepts literals, and as many values as fit', async () => {
    expect((await createWithLiteral('{ b: [1.5, "x"], a: {} }')).post.data).toEqual({ a: {}, b: [1.5, 'x'] });
    for (const data of [{}, { a: Array(2_044).fill(0) }, Object.fromEntries(Array(500).fill(0).entries())])
      expect((await create({ data })).post.data).toEqual(data);
  });

  test.each([
    ['a', '1e400', 'must be a number'],
    ['a', '"\\u0000"', 'invalid character'],
    ['__proto__', '{}', 'prototype pollution'],
    ['deep', '['.repeat(450) + ']'.repeat(450), 'levels deep'],
    ['deeper', '['.repeat(15_000) + ']'.repeat(15_000), 'at most'],
    ['large', `"${'a'.repeat(30_000)}"`, 'at most 4096 bytes'],
  ])('rejects invalid data in variables and literals (%#)', async (key, value, message) => {
    await expect(sendAsServer(createMutation, `{"input":{"text":"","data":{"${key}":${value}}}}`)).rejects.toThrow(message);
    await expect(createWithLiteral(`{ ${key}: ${value} }`)).rejects.toThrow(message);
  });

  test('recognizes a retry by its data, in any key order', async () => {
    const { id } = (await create()).post;
    for (const send of [
      (data: object | null) => create({ data, commandId: 'create' }),
      (data: object | null) => edit({ id, data, commandId: 'edit' }),
    ]) {
      const { position } = await send({ a: 1, b: 2 });
      expect(await send({ b: 2, a: 1 })).toMatchObject({ position, userErrors: [] });
      for (const other of [{ a: 1, b: 3 }, null]) expect((await send(other)).userErrors).toEqual([{ code: 'command-id-reused' }]);
    }
  });

  test('keeps data through edits that omit it, and removes it with null', async () => {
    const { post } = await create();
    const { id } = post;
    expect((await edit({ id, data: run })).post.edits).toEqual([]);
    await ada.act('editPost', `id: "${id}", text: "From the site"`);
    await appAt(url, ada.token).put(statusPath(post), { status: 'From an app' });
    await edit({ id, data: { a: 1 } });
    expect((await edit({ id, text: '', data: null })).userErrors).toEqual([{ code: 'post-empty' }]);
    const edits = [null, { a: 1 }, run, run, run].map((data) => ({ data }));
    expect((await edit({ id, data: null })).post).toEqual({ ...post, text: 'From an app', data: null, edits });
  });
});

describe('reading', () => {
  test('returns the same data from memory, PostgreSQL, compiled operations and subscriptions', async () => {
    const timeline = reader.listen(`publicTimeline(since: "${(await create({ data: null })).position}") { node { data } }`);
    await timeline.connected;
    const { post } = await create();
    await expect.poll(() => timeline.entries).toEqual([{ node: { data: run } }]);
    const changes = reader.listen(`postChanges(ids: ["${post.id}"]) { data }`);
    // `postByUrl` always reads from PostgreSQL.
    const query = `{ post(id: "${post.id}") { data } postByUrl(url: "${post.url}") { data } publicTimeline(first: 1) { edges { node { data } } } }`;
    for (const data of [run, { corrected: 'ü' }, null]) {
      await edit({ id: post.id, data });
      for (let count = 0; count <= compilation.after; count += 1)
        expect(await reader.ask(query)).toEqual({ post: { data }, postByUrl: { data }, publicTimeline: { edges: [{ node: { data } }] } });
      if (data !== run) await expect.poll(() => changes.entries.at(-1)).toEqual({ data });
    }
  });

  test('shows a notice on pages and in Mastodon apps if there is no text', async () => {
    const { post } = await create({ text: '' });
    const [app, notice] = [appAt(url, ada.token), 'This post has content that cannot be shown here.'];
    expect((await app.get(statusPath(post))).content).toBe(`<p>${notice}</p>`);
    expect((await app.get(`${statusPath(post)}/source`)).text).toBe('');
    expect(await (await fetch(post.url)).text()).toContain(notice);
  });

  test('keeps the reported data as evidence after it is hidden from everyone else', async () => {
    const { id } = (await create()).post;
    const quoting = await reader.post('Look', { quote: id });
    await reader.act('report', `postId: "${id}", reason: "rude"`);
    await edit({ id, data: {} });
    await ada.act('deletePost', `id: "${id}"`);
    await system.caughtUp();
    const { posts } = await reader.ask(`{ posts(ids: ["${id}", "${quoting.id}"]) { quote { post { data } } } }`);
    expect(posts).toEqual([null, { quote: { post: null } }]);
    const { moderation } = await warden.ask(`{ moderation { case(handle: "ada", postId: "${id}") { post { data } } } }`);
    expect(moderation.case.post.data).toEqual(run);
    expect(await system.runOperation({ job: 'list-reports', arguments: {} }, quiet)).toMatchObject({ reports: [{ postData: run }] });
  });

  test('exports data', async () => {
    await create();
    const file = join(await tempDir('post-data'), 'export.zip');
    await system.runOperation({ job: 'export-user', arguments: { handle: 'ada', file } }, quiet);
    expect(JSON.parse(readZip(file, 'outbox.json')).orderedItems[0].object.data).toEqual(run);
  });
});
