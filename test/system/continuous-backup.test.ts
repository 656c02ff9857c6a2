import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { waitForBackup } from '../support/continuous-backup.ts';
import { startCuttableProxy } from '../support/cuttable-proxy.ts';
import { freshData } from '../support/fresh-data.ts';
import { download, postImages, upload } from '../support/images.ts';
import { s3Missing, startS3Server } from '../support/s3-server.ts';
import { canMount, fill, mountDisk } from '../support/small-disk.ts';
import { endOrphans, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { signUp, userClient } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';
import { readWholeLog } from '../support/whole-log.ts';

function backedUpTo(location: string) {
  const env = { STARLING_BACKUP_TO: location };
  return {
    async start(dataDirectory: string, ...args: string[]) {
      const node = await startStarling({ dataDirectory, env, args: ['--rates', 'off', ...args] });
      onTestFinished(() => node.kill().then(() => endOrphans(dataDirectory)));
      await eventually(async () => (await fetch(`${node.url}/readyz`)).ok, 'the read models are loaded', 60_000);
      return node;
    },
    async run(...args: string[]): Promise<string> {
      const { exitCode, output } = await runStarling(args, { env });
      expect(exitCode, output).toBe(0);
      expect(output).not.toContain('secret');
      return output;
    },
  };
}

async function postsIn(data: string): Promise<string[]> {
  const { commits } = await readWholeLog(data);
  return commits.flatMap(({ events }) => events.flatMap((event) => (event.type === 'PostCreated' ? event.text : [])));
}

test('a site survives its disk in S3, through kill -9, dropped connections and an outage', { timeout: 300_000 }, async ({ skip }) => {
  skip(s3Missing !== undefined, s3Missing);
  const s3 = await startS3Server();
  onTestFinished(() => s3.remove());
  const bucket = new URL(`${await s3.createBucket()}/site`);
  const proxy = await startCuttableProxy({ host: bucket.hostname, port: Number(bucket.port) });
  bucket.port = String(proxy.port);
  const dropping = setInterval(() => proxy.disconnect(), 250);
  onTestFinished(() => (clearInterval(dropping), proxy.close()));
  const { start, run } = backedUpTo(bucket.href);
  const data = await freshData('lost');

  const first = await start(data);
  let [ada] = await signUp(first.url, 'ada');
  const acknowledged = ['with an image'];
  const post = () => ada.post(`post ${acknowledged.length}`).then(() => acknowledged.push(`post ${acknowledged.length}`));
  const image = await upload(first.url, ada.token!);
  const { bytes } = await download(image.url);
  // The server then stores files whose responses never arrive.
  proxy.cut('to-client');
  await postImages(first.url, ada.token!, [{ id: image.id }], { text: acknowledged[0] });
  const { warnings } = await waitForBackup(data, ({ failure, lagSeconds }) => failure !== null && lagSeconds > 0);
  expect(warnings).toEqual([expect.stringContaining(`${bucket.origin}${bucket.pathname}/ is failing`)]);
  await post();
  const point = new Date().toISOString();
  await first.kill();
  proxy.heal();

  const second = await start(data);
  ada = userClient(second.url, 'ada', ada.token);
  for (let count = 0; count < 50; count++) await post();
  await waitForBackup(data);
  const copied = acknowledged.length;
  for (let count = 0; count < 50; count++) await post();
  await second.kill();
  await endOrphans(data);
  expect(first.output() + second.output()).not.toContain('secret');
  await rm(data, { recursive: true });

  const recovered = join(await tempDir(), 'data');
  await run('recover', bucket.href, recovered, '--until', point);
  expect(await postsIn(recovered)).toEqual(acknowledged.slice(0, 2));

  expect(await run('restore', '--data', data)).toContain('Restored 1 image');
  const restored = await postsIn(data);
  expect(restored).toEqual(acknowledged.slice(0, Math.max(copied, restored.length)));
  const third = await start(data);
  await userClient(third.url, 'ada', ada.token).post('still logged in');
  expect((await download(`${third.url}/media/${image.id}/original`)).bytes.equals(bytes)).toBe(true);
  await run('verify', '--media', '--data', data);
});

test('a full destination shows as lag, and a server with workers copies its last commits when it stops', async ({ skip }) => {
  skip(!canMount(), 'needs root to mount a small disk');
  const disk = await mountDisk('size=8m');
  const { start, run } = backedUpTo(join(disk, 'backup'));
  const data = await freshData('full');
  const node = await start(data, '--cores', '4');
  await waitForBackup(data);
  await fill(join(disk, 'filler'));
  const [ada] = await signUp(node.url, 'ada');
  await ada.post('while it is full');
  const status = await waitForBackup(data, ({ failure }) => failure !== null);
  expect(status.failure).toContain('the disk is full');
  expect(status.lagSeconds).toBeGreaterThan(0);

  await rm(join(disk, 'filler'));
  await ada.post('just before the end');
  expect(await node.stop()).toBe(0);
  const restored = join(await tempDir(), 'data');
  expect(await run('restore', join(disk, 'backup'), '--data', restored)).toContain('1 session');
  expect(await postsIn(restored)).toEqual(['while it is full', 'just before the end']);
});

test('a damaged log is repaired from the location, and so is the restore of a damaged backup file', async () => {
  const folder = await tempDir();
  const { start, run } = backedUpTo(join(folder, 'backup'));
  const data = await freshData('repaired');
  const node = await start(data);
  await waitForBackup(data);
  const [series] = await readdir(join(folder, 'backup'));
  expect(await run('status', '--data', data)).toMatch(new RegExp(`its folder +${series}\n`));
  const [ada] = await signUp(node.url, 'ada');
  for (const text of ['Zugzwang', 'later']) await ada.post(text);
  await node.stop();
  const file = join(data, 'log/log.mdb');
  await writeFile(file, (await readFile(file, 'latin1')).replaceAll('Zugzwang', '########'), 'latin1');
  await rm(join(data, 'log/journal'));

  const [saved, restored] = [join(folder, 'damaged.tar.gz'), join(folder, 'restored')];
  expect(await runStarling(['backup', saved, '--data', data])).toMatchObject({ exitCode: 1 });
  await run('restore', saved, '--data', restored);
  expect(await readFile(join(restored, 'damage.ndjson'), 'utf8')).toContain('checksum');
  for (const directory of [data, restored]) {
    await run('log', 'repair', '--data', directory);
    expect(await postsIn(directory)).toEqual(['Zugzwang', 'later']);
  }
});

test('testing a backup with recover fails if a file of commits is damaged', async () => {
  const location = join(await tempDir(), 'backup');
  const { start, run } = backedUpTo(location);
  const data = await freshData('tested');
  const node = await start(data);
  await waitForBackup(data);
  await signUp(node.url, 'ada');
  await node.stop();
  await run('recover', location, '--dry-run');

  const segments = (await readdir(location, { recursive: true })).filter((name) => /commits\/.*\.gz$/.test(name));
  for (const name of segments) await writeFile(join(location, name), 'damaged');
  for (const args of [['--dry-run'], [join(location, '../copy'), '--until', 'end']])
    expect(await runStarling(['recover', location, ...args])).toMatchObject({
      exitCode: 1,
      output: expect.stringContaining('the result lacks the last'),
    });
});
