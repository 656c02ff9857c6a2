import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, readdir, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { withStagingFolder } from '../../../src/operations/backup/partial.ts';
import { truncateGradually } from '../../../src/operations/backup/share-disk.ts';
import { openLivenessSocket } from '../../../src/platform/disk/liveness-socket.ts';
import { tempDir } from '../../support/temp-dir.ts';

test('a backup removes the temporary files of killed backups, and nothing else', async () => {
  const folder = await tempDir('backup');
  const file = join(folder, 'backup.tar.gz');
  const living = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1_000)'], { stdio: 'ignore' });
  onTestFinished(() => void living.kill());
  const dead = spawn(process.execPath, ['-e', ''], { stdio: 'ignore' });
  await once(dead, 'exit');
  // In a container, the killed process may have had the same pid as this one.
  const left = [`yesterday.tar.gz.partial-${dead.pid}`, `backup.tar.gz.partial-${dead.pid}`, `backup.tar.gz.partial-${process.pid}`];
  const kept = [
    `backup.tar.gz.partial-${living.pid}`,
    `other.tar.gz.partial-${dead.pid}`,
    `backup.tar.gz.partial-${dead.pid}.txt`,
    'backup.tar.gz',
  ];
  for (const name of [...left, kept[0]!]) {
    await mkdir(join(folder, name));
    await writeFile(join(folder, name, 'sessions.ndjson'), 'part');
    await writeFile(join(folder, `${name}.tar.gz`), 'part');
  }
  for (const name of kept.slice(1)) await writeFile(join(folder, name), 'mine');
  // After a power cut, another process may have the pid. In another container, a running backup may have any pid.
  const [beforePowerCut, elsewhere, foreign] = [`old.partial-${living.pid}`, `new.partial-${dead.pid}`, `video.partial-${dead.pid}`];
  for (const name of [beforePowerCut, elsewhere, foreign]) await mkdir(join(folder, name));
  (await openLivenessSocket(join(folder, beforePowerCut, 'running.sock'))).close();
  const running = await openLivenessSocket(join(folder, elsewhere, 'running.sock'));
  onTestFinished(() => running.close());
  kept.push(elsewhere, foreign);
  const during = await withStagingFolder(file, async (own) => {
    await writeFile(join(own, 'log.mdb'), 'whole');
    await expect(withStagingFolder(file, async () => undefined)).rejects.toThrow('another backup is writing it');
    return readdir(own);
  });
  expect(during).toEqual(['log.mdb', 'running.sock']);
  expect((await readdir(folder)).toSorted()).toEqual([...kept, `${kept[0]}.tar.gz`].toSorted());
  await expect(withStagingFolder(join(folder, 'none', 'backup'), async () => undefined)).rejects.toThrow('its folder does not exist');
});

test('a backup to a full disk reports the target path', async () => {
  const file = join(await tempDir('backup'), 'backup.tar.gz');
  const full = `${file} cannot be written: its disk is full: free some space or choose another disk`;
  await expect(withStagingFolder(file, () => writeFile('/dev/full', 'part'))).rejects.toThrow(full);
  // LMDB reports a full disk with this message.
  await expect(withStagingFolder(file, () => Promise.reject(new Error('No space left on device')))).rejects.toThrow(full);
});

test('truncates a log copy in small steps with pauses, unless the job is canceled', async () => {
  const file = join(await tempDir('backup'), 'log.mdb');
  const mebibyte = 2 ** 20;
  await writeFile(file, Buffer.alloc(20 * mebibyte));
  const left: number[] = [];
  const clock = { sleep: async () => void left.push((await stat(file)).size / mebibyte) };
  await truncateGradually(file, clock, AbortSignal.abort());
  expect(left).toEqual([]);
  await truncateGradually(file, clock, new AbortController().signal);
  expect(left).toEqual([12, 4, 0]);
});
