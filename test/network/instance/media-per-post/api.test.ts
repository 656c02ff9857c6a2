import { join } from 'node:path';
import { expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { outbox, postsOn, runImport, writeFolder } from '../../../support/archives.ts';
import { gql } from '../../../support/graphql-client.ts';
import { formOf, sample, upload } from '../../../support/images.ts';
import { requestAsApp } from '../../../support/oauth-app.ts';
import { statusOf, useProduct } from '../../../support/product.ts';
import { eventually } from '../../../support/wait-for.ts';

const product = useProduct();
const setCount = 'mutation ($count: Int!) { setMediaPerPost(count: $count) { about { mediaPerPost } } }';
const image = sample('transparent.png');

type Customer = Awaited<ReturnType<typeof product.customer>>;

const countOn = async (url: string) => (await gql(url, '{ about { mediaPerPost } }')).about.mediaPerPost;

async function change(count: number): Promise<void> {
  expect(await product.server.request(setCount, { count })).toEqual({ setMediaPerPost: { about: { mediaPerPost: count } } });
  await eventually(async () => (await countOn(product.system.urls[1])) === count, 'both gateways know it');
}

const uploadMany = ({ token }: Customer, length: number, description = '') =>
  Array.fromAsync({ length }, async () => ({ id: (await upload(product.url, token!, formOf(image, { description }))).id }));

const mutate = async (user: Customer, name: string, input: object, selection = 'post { media { id } }') =>
  (
    await user.ask(`mutation ($input: ${name[0]!.toUpperCase()}${name.slice(1)}Input!) { it: ${name}(input: $input) { ${selection} } }`, {
      input,
    })
  ).it;

test('only an operator or the server can set it, within the limits', async () => {
  await expect((await product.customer()).ask(setCount, { count: 6 })).rejects.toThrow('FORBIDDEN');
  for (const count of [0, 21]) await expect(product.server.request(setCount, { count })).rejects.toThrow('from 1 to 20');
  expect(await countOn(product.url)).toBe(4);
});

test('every API, the website and the instance document follow the setting, but direct messages do not', async () => {
  const [ann, bob] = [await product.customer(), await product.customer()];
  const media = await uploadMany(ann, 6);
  const five = media.slice(1);
  await expect(ann.post('Five', { media: five })).rejects.toThrow('at most 4');
  await change(5);
  expect((await mutate(ann, 'createPost', { text: '', media: five })).post.media).toEqual(five);
  await expect(ann.post('Six', { media })).rejects.toThrow('at most 5');
  expect(await statusOf(product.url, `POST /rest/tweet/${ann.id}`, ann.token, { media_ids: five.map(({ id }) => id) })).toBe(200);
  const message = { to: [bob.handle], text: 'Five', media: five };
  await expect(mutate(ann, 'sendMessage', message, '__typename')).rejects.toThrow('at most 4');

  const asApp = async (line: string, body?: object) => (await requestAsApp(product.url, line, ann.token, body)).body;
  const number = (await mutate(ann, 'createPost', { text: '', media: five }, 'post { url }')).post.url.split('/').at(-1);
  const ids = (await asApp(`GET /api/v1/statuses/${number}`)).media_attachments.map(({ id }: { id: string }) => id);
  expect((await asApp('POST /api/v1/statuses', { status: 'Five', media_ids: ids })).media_attachments).toHaveLength(5);
  expect((await asApp('POST /api/v1/statuses', { status: 'Six', media_ids: [...ids, '1'] })).error).toContain('at most 5');
  for (const version of [1, 2]) expect((await asApp(`GET /api/v${version}/instance`)).configuration.statuses.max_media_attachments).toBe(5);
  expect(await (await fetch(product.url, { headers: { accept: 'text/html' } })).text()).toContain(
    '<meta name="media-per-post" content="5" />',
  );

  await change(1);
  expect((await asApp(`PUT /api/v1/statuses/${number}`, { status: 'Edited', media_ids: ids })).media_attachments).toHaveLength(5);
  await mutate(ann, 'sendMessage', { ...message, media: five.slice(1) }, '__typename');
});

test('after it is lowered, published and scheduled posts can keep or replace their files, but gain none', async () => {
  const ann = await product.customer();
  const media = await uploadMany(ann, 6);
  await change(5);
  const post = { text: 'Five', media: media.slice(0, 5) };
  const { id } = await ann.post(post.text, post);
  const schedule =
    'mutation ($input: CreatePostInput!, $at: DateTime!) { schedulePost(input: $input, scheduledAt: $at) { scheduledPost { id } } }';
  const { scheduledPost } = (await ann.ask(schedule, { input: post, at: new Date(Date.now() + 3_600_000).toISOString() })).schedulePost;
  await change(2);
  for (const [name, field, target] of [
    ['editPost', 'post', id],
    ['updateScheduledPost', 'scheduledPost', scheduledPost.id],
  ]) {
    const edit = async (changes: object) => (await mutate(ann, name, { id: target, ...changes }, `${field} { media { id } }`))[field].media;
    expect(await edit({ text: 'Edited' })).toEqual(post.media);
    expect(await edit({ media: media.slice(1) })).toEqual(media.slice(1));
    await expect(edit({ media })).rejects.toThrow('at most 5');
  }
});

test('20 files with the longest alt texts fit into a post, unless JSON inflates them', async () => {
  const ann = await product.customer();
  await change(20);
  const media = await uploadMany(ann, 20, '😀'.repeat(limits.mediaDescriptionGraphemesMax));
  expect((await mutate(ann, 'createPost', { text: '', media })).post.media).toEqual(media);
  const inflated = await uploadMany(ann, 20, `a${'\u0301'.repeat(3_000)}${'\u0001'.repeat(1_400)}`);
  await expect(ann.post('Too much', { media: inflated })).rejects.toThrow('The alt texts can have at most');
});

test('the import of a table or an archive follows the setting', async () => {
  const names = [...'abcdef'].map((name) => `${name}.png`);
  const attachment = names.map((url) => ({ type: 'Document', mediaType: 'image/png', url }));
  const folder = await writeFolder({
    ...Object.fromEntries(names.map((name) => [name, image])),
    'posts.csv': `author,text,pictures\ntabler,Six,${names.join('|')}\n`,
    'outbox.json': outbox('archiver', { content: 'Six', attachment }),
  });
  const reader = await product.customer();
  const importFrom = async (file: string, author: string, options = {}) => {
    await runImport(product.system, { posts: join(folder, file), ...options });
    await product.system.caughtUp();
    return (await postsOn(reader, author, 'media { id }'))[0].media.length;
  };
  await change(5);
  await expect(importFrom('posts.csv', 'tabler')).rejects.toThrow('6 images: a post can have at most 5');
  expect(await importFrom('outbox.json', 'archiver', { author: 'archiver' })).toBe(5);
  await change(6);
  expect(await importFrom('posts.csv', 'tabler')).toBe(6);
});
