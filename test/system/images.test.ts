import { readdir, readFile } from 'node:fs/promises';
import { getPriority } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { gql } from '../support/graphql-client.ts';
import { livedInData } from '../support/lived-in/lived-in-data.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { download, formOf, postImages, sample, upload } from '../support/images.ts';
import { isRunning } from '../support/postgres-of.ts';
import { s3Missing, startS3Server } from '../support/s3-server.ts';
import { endOrphans, runStarling, startStarling } from '../support/starling-process.ts';
import { eventually } from '../support/wait-for.ts';

async function start(dataDirectory: string, env: Record<string, string> = {}) {
  const node = await startStarling({ dataDirectory, env });
  onTestFinished(() => node.kill().then(() => endOrphans(dataDirectory)));
  return node;
}

async function decoderOf(pid: number): Promise<number> {
  for (const child of (await readFile(`/proc/${pid}/task/${pid}/children`, 'utf8')).trim().split(' '))
    if ((await readFile(`/proc/${child}/cmdline`, 'utf8')).includes('decoder.js')) return Number(child);
  throw new Error('no decoder is running');
}

/** Four clients post images continuously until `kill` makes them fail. Returns the ids of the acknowledged posts. */
async function postUntil(kill: () => Promise<void>, url: string, token: string): Promise<string[]> {
  const posts: string[] = [];
  const clients = Promise.allSettled(
    Array.from({ length: 4 }, async () => {
      for (;;) posts.push((await postImages(url, token, [{ id: (await upload(url, token)).id }])).post.id);
    }),
  );
  await eventually(() => posts.length >= 6, 'images are posted', 60_000, 50);
  await kill();
  await clients;
  return posts;
}

/** Checks that the posts' files are identical to a fresh upload of the same photo. */
async function expectIntact(posts: readonly string[], url: string, token: string): Promise<void> {
  const fresh = await upload(url, token);
  await postImages(url, token, [{ id: fresh.id }]);
  const expected = { url: await download(fresh.url), previewUrl: await download(fresh.previewUrl) };
  for (const id of posts) {
    const { post } = await gql(url, `{ post(id: "${id}") { media { url previewUrl } } }`);
    for (const file of ['url', 'previewUrl'] as const) {
      const { status, bytes } = await download(post.media[0][file]);
      expect([status, bytes.equals(expected[file].bytes)]).toEqual([200, true]);
    }
  }
}

test('killing the decoder fails one upload, and killing the node loses no posted image', async ({ skip }) => {
  skip(process.platform !== 'linux', 'needs /proc to find the decoder');
  const data = await livedInData('pictures');
  const node = await start(data);
  const token = await tokenOf(node.url, 'ada');
  const avatarImage = await upload(node.url, token, formOf(sample('photo.avif'), { purpose: 'avatar' }));
  for (const avatar of [avatarImage.id, null, avatarImage.id, avatarImage.id])
    await gql(node.url, 'mutation ($avatar: ID) { updateProfile(input: { avatar: $avatar }) { user { id } } }', { avatar }, token);
  const first = await decoderOf(node.pid);
  for (const thread of await readdir(`/proc/${first}/task`)) expect(getPriority(Number(thread))).toBeGreaterThanOrEqual(10);

  process.kill(first, 'SIGSTOP');
  const uploads = Promise.all([upload(node.url, token), upload(node.url, token)]);
  const bothWait = async () => (await download(`${node.url}/metrics`)).bytes.includes('starling_media_waiting 2');
  await eventually(bothWait, 'both wait').finally(() => process.kill(first, 'SIGKILL'));
  expect(new Set((await uploads).map(({ status }) => status))).toEqual(new Set([200, 503]));
  expect(await readdir(join(data, 'media', 'incoming'))).toEqual([]);

  const second = await decoderOf(node.pid);
  const [deleted, ...posts] = await postUntil(() => node.kill(), node.url, token);
  await eventually(async () => !(await isRunning(second)), 'the decoder exits with its node');
  const again = await start(data);
  await gql(again.url, `mutation { deletePost(input: { id: "${deleted}" }) { position } }`, {}, token);
  const { exitCode, output } = await runStarling(['verify', '--data', data]);
  expect(exitCode, output).toBe(0);
  await expectIntact(posts, again.url, token);
  expect(await again.stop()).toBe(0);
});

test('killing the S3 server loses no posted image, and text posts keep working', async ({ skip }) => {
  skip(s3Missing !== undefined, s3Missing);
  const server = await startS3Server();
  onTestFinished(() => server.remove());
  const node = await start(await livedInData('s3'), { STARLING_MEDIA: await server.createBucket() });
  const { url } = node;
  const token = await tokenOf(url, 'ada');
  const early = await upload(url, token);
  const posts = await postUntil(server.kill, url, token);

  expect([await upload(url, token), await download(early.url), await download(`${url}/readyz`)].map(({ status }) => status)).toEqual([
    503, 503, 200,
  ]);
  expect((await postImages(url, token, [], { text: 'words' })).userErrors).toEqual([]);
  expect(node.output()).toContain('could not store or read an image');
  expect(node.output()).not.toContain('secret');
  server.startAgain();
  await eventually(async () => (await download(early.url)).status === 200, 'S3 is back', 60_000, 100);
  await expectIntact(posts, url, token);
});

test('uses STARLING_MEDIA_URL in image URLs and in the content security policy', async () => {
  const { url } = await start(await livedInData('links'), { STARLING_MEDIA_URL: 'https://pictures.example' });
  expect((await upload(url, await tokenOf(url, 'ada'))).url).toMatch(/^https:\/\/pictures\.example\/media\//);
  expect((await download(url)).headers['content-security-policy']).toContain("img-src 'self' blob: data: https://pictures.example;");
});
