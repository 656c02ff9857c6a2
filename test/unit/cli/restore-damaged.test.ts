import { execFileSync } from 'node:child_process';
import { mkdir, readFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { pack } from '../../../src/operations/backup/archive.ts';
import { manifestName } from '../../../src/operations/backup/manifest.ts';
import { savedSessionsName } from '../../../src/operations/backup/saved-sessions.ts';
import type { CommandContext } from '../../../src/cli/command.ts';
import { run } from '../../../src/cli/commands/restore.ts';
import { logFileName } from '../../../src/events/lmdb/log.ts';
import { serveAsBucket } from '../../support/faulty-bucket.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { openTerminal } from '../../../src/cli/terminal/terminal.ts';
import { systemClock } from '../../../src/platform/clock.ts';

const terminal = { ...openTerminal(), motion: false, notice: (_line: string): void => undefined };
const context = { terminal, clock: systemClock, interrupts: { signal: new AbortController().signal } } as CommandContext;

const given = (file: string, data: string) => ({
  help: false,
  positionals: [file],
  text: {},
  switches: new Set<string>(),
  flags: { data },
});

it('a truncated backup fails with BACKUP_DAMAGED, and leaves no files behind', async () => {
  const folder = await tempDir('restore');
  const [staging, whole, truncated] = [join(folder, 'gathered'), join(folder, 'whole.tar.gz'), join(folder, 'cut.tar.gz')];
  await mkdir(staging);
  await writeFile(join(staging, manifestName), '{}');
  await writeFile(join(staging, logFileName), Buffer.alloc(4096));
  await writeFile(join(staging, savedSessionsName), '');
  await pack(staging, [manifestName, logFileName, savedSessionsName], whole, { replace: false, signal: new AbortController().signal });
  await writeFile(truncated, (await readFile(whole)).subarray(0, -20));
  const data = join(folder, 'data');
  for (let time = 0; time < 100; time++) {
    await expect(run(given(truncated, data), context)).rejects.toMatchObject({ code: 'BACKUP_DAMAGED' });
    await expect(readdir(data)).rejects.toMatchObject({ code: 'ENOENT' });
  }
});

it.each([
  ['is missing', 'missing.tar.gz', 'NO_SUCH_FILE'],
  ['is not a backup', 'letter.txt', 'BACKUP_DAMAGED'],
])('restoring a file that %s changes nothing on disk', async (_, name, code) => {
  const folder = await tempDir('restore');
  await writeFile(join(folder, 'letter.txt'), 'Dear flock');
  await mkdir(join(folder, 'empty'));
  for (const data of ['empty', 'new', 'new/below']) {
    await expect(run(given(join(folder, name), join(folder, data)), context)).rejects.toMatchObject({ code });
    expect((await readdir(folder, { recursive: true })).toSorted()).toEqual(['empty', 'letter.txt']);
  }
});

it('a restore from a bucket that does not answer says so after the first attempt', async () => {
  const folder = await tempDir('restore');
  const bucket = await serveAsBucket(folder);
  const seen: string[] = [];
  bucket.fault = () => (seen.push('request'), 'stall');
  const watched = { ...context, clock: bucket.clock, terminal: { ...terminal, notice: (line: string) => void seen.push(line) } };
  await expect(run(given(bucket.url, join(folder, 'data')), watched)).rejects.toMatchObject({ code: 'BACKUP_UNAVAILABLE' });
  expect(seen.slice(0, 3)).toEqual(['request', expect.stringContaining('no response for 15 seconds'), 'request']);
});

it('a restore to a full disk reports the path, and can be rerun once there is space', async ({ skip }) => {
  skip(process.getuid?.() !== 0, 'Run as root to let this test mount a small file system.');
  const [folder, data] = [await tempDir('restore'), await tempDir('full')];
  const [staging, file] = [join(folder, 'gathered'), join(folder, 'whole.tar.gz')];
  await mkdir(staging);
  await writeFile(join(staging, logFileName), Buffer.alloc(256 * 1024));
  await pack(staging, [logFileName], file, { replace: false, signal: new AbortController().signal });
  execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=64k', 'tmpfs', data]);
  onTestFinished(() => void execFileSync('umount', ['-l', data]));
  await expect(run(given(file, data), context)).rejects.toThrow(/^the disk is full at .*: free some space and restore again$/);
  execFileSync('mount', ['-o', 'remount,size=1m', data]);
  await expect(run(given(file, data), context)).rejects.toThrow('it has no manifest');
});
