import { join } from 'node:path';
import { expect, test } from 'vitest';
import { requestAsApp } from '../../../support/oauth-app.ts';
import { useProduct, statusOf } from '../../../support/product.ts';
import { eventually } from '../../../support/wait-for.ts';
import { writeFolder } from '../../../support/archives.ts';
import { gql } from '../../../support/graphql-client.ts';

const product = useProduct();
const setLength = 'mutation ($length: Int!) { setPostLength(length: $length) { about { postLength } } }';

async function change(length: number): Promise<void> {
  expect(await product.server.request(setLength, { length })).toEqual({ setPostLength: { about: { postLength: length } } });
  await eventually(
    async () => (await gql(product.system.urls[1], '{ about { postLength } }')).about.postLength === length,
    'both gateways know it',
  );
}

test('every API, the website and the instance document follow the post length', { tags: 'journey' }, async () => {
  const ann = await product.customer();
  const [fits, tooLong] = ['李'.repeat(5_000), '李'.repeat(5_001)];
  await expect(ann.post(fits)).rejects.toThrow('post-too-long');
  await change(5_000);
  const { id } = await ann.post(fits);
  await expect(
    ann.viaServer.request('mutation ($text: String!) { createPost(input: { text: $text }) { position } }', { text: tooLong }),
  ).rejects.toThrow(/5,?000/);
  expect(await ann.act('editPost', `id: "${id}", text: "${'明'.repeat(5_000)}"`)).toBeUndefined();
  const asApp = (line: string, body?: object) => requestAsApp(product.url, line, ann.token, body);
  expect((await asApp('POST /api/v1/statuses', { status: fits })).status).toBe(200);
  expect((await asApp('POST /api/v1/statuses', { status: tooLong })).body.error).toContain('limit of 5000 exceeded');
  expect(await statusOf(product.url, `POST /rest/tweet/${ann.id}`, ann.token, { tweet: fits })).toBe(200);
  for (const version of [1, 2])
    expect((await asApp(`GET /api/v${version}/instance`)).body.configuration.statuses.max_characters).toBe(5_000);
  expect(await (await fetch(product.url, { headers: { accept: 'text/html' } })).text()).toContain(
    '<meta name="post-length" content="5000" />',
  );
});

test('a site can also choose the number of files in a post', { tags: 'journey' }, async () => {
  await product.server.request('mutation { setMediaPerPost(count: 1) { __typename } }');
  await expect((await product.customer()).post('Two', { media: [{ id: 'a' }, { id: 'b' }] })).rejects.toThrow('at most 1');
});

test('a shorter length keeps existing posts, and the result of a retry', async () => {
  const ann = await product.customer();
  await change(500);
  const { id } = await ann.post('x'.repeat(200), { commandId: 'once' });
  await change(140);
  expect((await ann.post('x'.repeat(200), { commandId: 'once' })).id).toBe(id);
  await expect(ann.post('x'.repeat(141))).rejects.toThrow('post-too-long');
  expect(await ann.act('editPost', `id: "${id}", sensitive: true`)).toBeUndefined();
  expect(await ann.act('editPost', `id: "${id}", text: "${'y'.repeat(141)}"`)).toBe('post-too-long');
});

test('only an operator or the server can set it, within the limits', async () => {
  await expect((await product.customer()).ask(setLength, { length: 600 })).rejects.toThrow('FORBIDDEN');
  for (const length of [0, 10_001]) await expect(product.server.request(setLength, { length })).rejects.toThrow('from 1 to 10000');
});

test('an import follows the post length, and adds the rows that it skipped once they fit', async () => {
  const posts = join(
    await writeFolder({ 'posts.csv': `author,text\nessayist,${'a'.repeat(800)}\nessayist,${'b'.repeat(801)}\n` }),
    'posts.csv',
  );
  const context = { signal: new AbortController().signal, report: () => undefined };
  const run = () => product.system.runOperation({ job: 'import', arguments: { posts } }, context);
  await change(800);
  expect(await run()).toMatchObject({ posts: 1, examples: { 'posts that are too long': ['line 3'] } });
  await change(801);
  expect(await run()).toMatchObject({ posts: 2, repeated: 1, leftOut: [] });
});
