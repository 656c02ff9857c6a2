import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer, request as forward } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { parseStoreAddress, type Bucket } from '../../../../src/config/addresses/media-store.ts';
import { openS3Store } from '../../../../src/media/store/s3-store.ts';
import { continuousSourceOf } from '../../../../src/operations/continuous-backup/service.ts';
import { openWriter } from '../../../../src/operations/continuous-backup/write/writer.ts';
import { erase } from '../../../../src/operations/erase/run.ts';
import { systemClock } from '../../../../src/platform/clock.ts';
import { upload } from '../../../support/images.ts';
import { quietOperation as operation } from '../../../support/moderated-site.ts';
import { s3Missing, startS3Server, type S3Server } from '../../../support/s3-server.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { signUp } from '../../../support/user-client.ts';
import { readAll } from '../../../support/whole-log.ts';
import { startWholeSystem } from '../../../support/whole-system.ts';

let server: S3Server;
beforeAll(async () => {
  if (!s3Missing) server = await startS3Server();
});
afterAll(() => server?.remove());
beforeEach((context) => (s3Missing ? context.skip(s3Missing) : undefined));

const versioning = '<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>';

/** The bucket is behind a proxy, which can refuse requests as a provider or a key's policy would. */
async function createBucket({ isVersioned = true } = {}) {
  const direct = await server.createBucket();
  if (isVersioned) await server.request(direct, '?versioning', { method: 'PUT', body: versioning });
  let refusal: { readonly pattern: RegExp; readonly status: number; readonly code: string } | undefined;
  const proxy = createServer((request, response) => {
    const { url: path, method, headers } = request;
    if (refusal?.pattern.test(path!)) return void response.writeHead(refusal.status).end(`<Error><Code>${refusal.code}</Code></Error>`);
    const onward = forward({ host: '127.0.0.1', port: new URL(direct).port, path, method, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode!, answer.headers)),
    );
    request.pipe(onward.on('error', () => response.destroy()));
  }).listen(0, '127.0.0.1');
  await once(proxy, 'listening');
  onTestFinished(() => void proxy.close().closeAllConnections());
  const url = Object.assign(new URL(direct), { port: (proxy.address() as AddressInfo).port }).href;
  return {
    url,
    address: parseStoreAddress(url) as Bucket,
    refuse: (next: typeof refusal) => void (refusal = next),
    request: (path: string, init: RequestInit) => server.request(direct, path, init),
    /** The key of each version that has content. */
    versions: async () => [...(await server.request(direct, '?versions')).matchAll(/<Version>.*?<Key>(.*?)</gs)].map(([, key]) => key!),
  };
}

async function startSite(media?: string) {
  const system = await startWholeSystem(media ? { media } : {});
  onTestFinished(() => system.stop());
  const [ada] = await signUp(system.urls[0], 'ada');
  return {
    system,
    async postImage() {
      const { id } = await upload(system.urls[0], ada.token!);
      const post = await ada.post('An image', { media: [{ id }] });
      return { id, remove: () => ada.act('deletePost', `id: "${post.id}"`) };
    },
    // Nothing is claiming an image, so the erasure need not wait for that.
    erase: () =>
      erase(
        { ...system.node, clock: { ...systemClock, sleep: (ms, signal) => systemClock.sleep(Math.min(ms, 20), signal) } },
        { graceMs: 0, operation },
      ),
    completions: async () => (await readAll(system.node.log)).filter(({ events }) => events[0].type === 'ErasureCompleted').length,
  };
}

test('deleting a file erases all its versions, and no others', async () => {
  const bucket = await createBucket();
  const store = openS3Store(bucket.address, systemClock, undefined, 2);
  const draft = join(await tempDir('drafts'), 'draft');
  for (const content of ['one', 'two', 'three']) await writeFile(draft, content).then(() => store.put('ab.small', draft));
  for (const body of ['one', 'two']) await bucket.request('/ab.small.txt', { method: 'PUT', body });
  await store.delete('ab.small');
  expect(await bucket.versions()).toEqual(['ab.small.txt', 'ab.small.txt']);

  for (const key of ['aa.small', 'ab.original', 'cd.small', 'ef.small'])
    for (const method of ['PUT', 'PUT', 'PUT', 'DELETE']) await bucket.request(`/${key}`, { method });
  await store.eraseOldVersions!(() => Promise.resolve(true));
  expect(await bucket.versions(), 'on several pages').toEqual(['ab.small.txt', 'ab.small.txt']);
});

test('an erasure is complete only when the old versions of all deleted images are gone', async () => {
  const bucket = await createBucket();
  const site = await startSite(bucket.url);
  const [erased, misplaced] = [await site.postImage(), await site.postImage()];
  await bucket.request('/earlier.original', { method: 'PUT', body: 'An earlier release deleted this.' });
  for (const key of ['earlier.original', `${misplaced.id}.small`]) await bucket.request(`/${key}`, { method: 'DELETE' });
  await erased.remove();

  for (const pattern of [/[?&]versions\b/, /[?&]versionId=/]) {
    bucket.refuse({ pattern, status: 403, code: 'AccessDenied' });
    await expect(site.erase()).rejects.toThrow(/the erasure is not complete.*s3:DeleteObjectVersion/);
  }
  expect([await site.completions(), await bucket.versions()]).toEqual([0, expect.arrayContaining([`${erased.id}.original`])]);
  bucket.refuse(undefined);
  await site.erase();
  expect([await site.completions(), await bucket.versions()]).toEqual([1, [`${misplaced.id}.original`, `${misplaced.id}.small`]]);
});

test.for([
  [501, 'NotImplemented'],
  [403, 'AccessDenied'],
] as const)('a bucket without versioning may answer a listing of versions with %i', async ([status, code]) => {
  const bucket = await createBucket({ isVersioned: false });
  bucket.refuse({ pattern: /[?&]version/, status, code });
  await expect(openS3Store(bucket.address, systemClock).eraseOldVersions!(() => Promise.resolve(true))).resolves.toBeUndefined();
});

test('expired backups leave no old versions, and a lock on those stops merges, but warns only once they are overdue', async () => {
  const [bucket, site] = [await createBucket(), await startSite()];
  let aheadMs = 0;
  const clock = { ...systemClock, now: () => Date.now() + aheadMs };
  const source = continuousSourceOf(site.system.node, bucket.address, { name: 'test', backupDays: 7 }, operation.signal);
  const writer = await openWriter({ ...source, clock }, operation.signal);
  async function backUpAfter(days: number): Promise<void> {
    aheadMs += days * 24 * 3_600_000;
    await site.system.caughtUp();
    for (const task of [writer.commits, writer.media, writer.upkeep, writer.media]) await task.run(operation.signal);
  }
  const fullBackups = async () => (await bucket.versions()).filter((key) => key.endsWith('backup.json'));
  bucket.refuse({ pattern: /[?&]versionId=/, status: 403, code: 'AccessDenied' });
  await backUpAfter(0);
  for (let count = 0; count < 3; count += 1) await site.postImage().then(() => writer.commits.run(operation.signal));
  await backUpAfter(1 / 24);
  await writer.merger.run(operation.signal);
  expect([writer.progress().warnings, (await bucket.versions()).filter((key) => /commits.*gz$/.test(key)).length]).toEqual([[], 3]);

  await backUpAfter(8);
  expect(writer.progress().warnings).toEqual([expect.stringMatching(/keeps expired and erased content.*s3:DeleteObjectVersion/)]);
  expect(await fullBackups()).toHaveLength(2);
  bucket.refuse(undefined);
  await backUpAfter(1 / 24);
  expect([writer.progress().warnings, (await fullBackups()).length]).toEqual([[], 1]);
});
