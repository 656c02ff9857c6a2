import { execFileSync } from 'node:child_process';
import { mkdir, readdir, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Report } from '../../src/operations/verify/findings.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { storeAt } from '../../src/media/storage.ts';
import { parseStoreAddress } from '../../src/config/addresses/media-store.ts';
import { freshData } from '../support/fresh-data.ts';
import { gql, register } from '../support/graphql-client.ts';
import { download, formOf, postImages, sample, upload } from '../support/images.ts';
import { s3Missing, startS3Server } from '../support/s3-server.ts';
import { endOrphans, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

function systemAt(data: string, bucket?: string) {
  const env: Record<string, string> = bucket ? { STARLING_MEDIA: bucket } : {};
  return {
    data,
    store: storeAt(parseStoreAddress(bucket ?? join(data, 'media')), systemClock),
    async start() {
      const node = await startStarling({ dataDirectory: data, env });
      onTestFinished(() => node.kill().then(() => endOrphans(data)));
      return node;
    },
    async run(expected: number, ...args: string[]): Promise<string> {
      const { exitCode, output } = await runStarling([...args, '--data', data], { env });
      expect(exitCode, output).toBe(expected);
      expect(output).not.toContain('secret');
      return output;
    },
  };
}

test.for(['files', 'S3'])('backup, restore, verify and status handle images stored in %s', async (kind, { skip }) => {
  skip(kind === 'S3' && s3Missing !== undefined, s3Missing);
  const s3 = kind === 'S3' ? await startS3Server() : undefined;
  onTestFinished(() => s3?.remove());
  const folder = await tempDir('saved');
  const file = join(folder, 'backup.tar.gz');
  const first = systemAt(await freshData('first'), await s3?.createBucket());
  const node = await first.start();
  const { token } = await register(node.url, 'ada');
  const [posted, unused] = [await upload(node.url, token), await upload(node.url, token)];
  const avatar = await upload(node.url, token, formOf(sample('photo.avif'), { purpose: 'avatar' }));
  await gql(node.url, `mutation { updateProfile(input: { avatar: "${avatar.id}" }) { position } }`, {}, token);
  const { post } = await postImages(node.url, token, [{ id: posted.id }]);
  const { bytes } = await download(posted.url);
  expect(await first.run(0, 'status')).toMatch(/images +3 \(1 MB\), in /);
  expect(await first.run(0, 'backup', file)).toContain('3 images');
  await node.stop();
  // Without STARLING_MEDIA, the backup must fail instead of silently omitting the images.
  if (s3) expect(await systemAt(first.data).run(2, 'backup', `${file}.2`)).toContain('STARLING_MEDIA is not set');
  else await expectCorruptionRejected(file, `media/${avatar.id.slice(0, 2)}/${avatar.id}.small`);

  const second = systemAt(join(folder, 'data'), await s3?.createBucket());
  if (s3)
    expect(await systemAt(second.data, (await s3.createBucket()).replace('starling:', 'nobody:')).run(1, 'restore', file)).toContain(
      'restore again',
    );
  expect(await second.run(0, 'restore', file)).toContain('Restored 3 images');
  // Copying a template is faster than initializing PostgreSQL.
  await rename(join(await freshData('second'), 'postgres'), join(second.data, 'postgres'));
  const { url } = await second.start();
  await eventually(async () => (await fetch(`${url}/readyz`)).ok, 'the read models are loaded', 60_000);
  expect((await postImages(url, token, [{ id: unused.id }])).userErrors).toEqual([]);
  expect((await download(`${url}/media/${posted.id}/original`)).bytes.equals(bytes)).toBe(true);
  expect(await second.run(0, 'verify', '--media')).toContain('3 in use, 3 stored, 6 files compared');

  for (const key of [`${avatar.id}.original`, `${avatar.id}.small`, `${posted.id}.small`] as const) await second.store.delete(key);
  for (const key of [`${posted.id}.original`, 'stray.small'] as const) {
    await writeFile(join(folder, key), Buffer.alloc(bytes.length));
    await second.store.put(key, join(folder, key));
  }
  const verifyOutput = await second.run(1, 'verify', '--media', '--json');
  const { faults } = JSON.parse(/^\{$.*^\}$/ms.exec(verifyOutput)![0]) as Report;
  expect(Object.fromEntries(faults.filter(({ count }) => count > 0).map((fault) => [fault.kind, fault.examples]))).toEqual({
    mediaMissing: [
      ...['original', 'small'].map((variant) => expect.stringContaining(`${avatar.id}.${variant} of the avatar`)),
      `${posted.id}.small of post ${post.id}`,
    ],
    mediaDamaged: [`${posted.id}.original of post ${post.id}: SHA-256 mismatch`],
    mediaUnknown: ['stray.small'],
  });
  expect(await second.run(1, 'status')).toContain('media files are damaged');
  expect(await second.run(1, 'backup', file, '--force')).toContain('The media store is missing 1 image');
  expect(await second.run(0, 'media', 'repair', '--from', file)).toContain('Checked 6 files, and repaired 4.');

  await (s3 ? s3.kill() : rename(join(second.data, 'media'), join(folder, 'unmounted')));
  expect(await second.run(1, 'status')).toContain('the media store is unavailable');
  expect(await second.run(1, 'backup', file, '--force')).toContain('--without-media');
  expect(await second.run(0, 'backup', file, '--force', '--without-media')).not.toMatch(/\d images/);
});

/** Corrupts one file in the backup, and expects the restore to fail. */
async function expectCorruptionRejected(backup: string, name: string): Promise<void> {
  const folder = await tempDir('damaged');
  const [cwd, file] = [join(folder, 'unpacked'), join(folder, 'damaged.tar.gz')];
  await mkdir(cwd);
  const tar = (...args: string[]) => execFileSync('tar', args, { cwd, encoding: 'utf8' });
  tar('-xzf', backup);
  await writeFile(join(cwd, name), 'rot');
  tar('-czf', file, ...tar('-tzf', backup).trim().split('\n'));
  expect(await systemAt(join(folder, 'data')).run(1, 'restore', file)).toContain(`${name} does not match its checksum`);
  expect(await readdir(folder)).not.toContain('data');
}
