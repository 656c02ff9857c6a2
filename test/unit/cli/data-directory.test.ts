import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmod, mkdir, readFile, readdir, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { controlSocketOf, openDataDirectory, requireDataDirectory } from '../../../src/platform/disk/data-directory.ts';
import { DirectoryInUse, findLockHolder, lockDirectory } from '../../../src/platform/disk/directory-lock.ts';
import { clearRestore } from '../../../src/operations/backup/restore.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { openLivenessSocket } from '../../../src/platform/disk/liveness-socket.ts';
import { readProcessIdentity } from '../../../src/platform/disk/process-identity.ts';
import { inContainer } from '../../support/container.ts';

describe('openDataDirectory', () => {
  it('creates a private directory with a version file', async () => {
    const path = join(await tempDir(), 'a', 'b');
    const directory = await openDataDirectory(path);
    expect((await stat(path)).mode & 0o777).toBe(0o700);
    expect(await readFile(join(path, 'version'), 'utf8')).toBe('2\n');
    expect(directory.fresh).toBe(true);
    await directory.release();
    const again = await openDataDirectory(path);
    expect(again.fresh).toBe(false);
    await again.release();
  });

  it('upgrades an older format version before any write, so that older releases reject the directory', async () => {
    const path = await tempDir();
    await writeFile(join(path, 'version'), '1\n');
    const directory = await openDataDirectory(path);
    expect(directory.fresh).toBe(false);
    expect(await readFile(join(path, 'version'), 'utf8')).toBe('2\n');
    await directory.release();
  });

  it('is not created by commands that need existing data, so that a typo cannot produce an empty backup', async () => {
    const path = join(await tempDir(), 'mistyped');
    await expect(requireDataDirectory(path)).rejects.toThrow(
      /there is no Starling data directory at .*mistyped: set its location with --data/,
    );
    await expect(stat(path)).rejects.toMatchObject({ code: 'ENOENT' });
    await (await openDataDirectory(path)).release();
    await requireDataDirectory(path);
  });

  it.each([
    [
      'with a newer format',
      async (path: string) => writeFile(join(path, 'version'), '3\n'),
      /has format 3, but this version of Starling supports up to format 2: use the newer version/,
    ],
    [
      'with a corrupt version file',
      async (path: string) => writeFile(join(path, 'version'), 'x'),
      /version is damaged: it should contain the directory's format version, 2/,
    ],
    [
      'with unrelated files',
      async (path: string) => writeFile(join(path, 'letter.txt'), 'x'),
      /neither empty nor a Starling data directory/,
    ],
    [
      'with an unfinished restore',
      async (path: string) => void (await mkdir(join(path, 'restore.unfinished'))),
      /a restore to .* was interrupted: run it again/,
    ],
  ])('rejects a directory %s and leaves it unlocked', async (_, prepare, message) => {
    const path = await tempDir();
    await prepare(path);
    await expect(openDataDirectory(path)).rejects.toThrow(message);
    expect(await findLockHolder(path)).toBeUndefined();
  });

  it('writes nothing to a directory with unrelated files', async () => {
    const path = await tempDir();
    await writeFile(join(path, 'letter.txt'), 'x');
    for (const forRestore of [false, true])
      await expect(openDataDirectory(path, { forRestore })).rejects.toThrow(/neither empty nor a Starling data directory/);
    expect(await readdir(path)).toEqual(['letter.txt']);
  });

  it('reports a path that is a file or a symlink loop', async () => {
    const path = await tempDir();
    await writeFile(join(path, 'file'), '');
    await symlink('circle', join(path, 'circle'));
    await expect(openDataDirectory(join(path, 'file'))).rejects.toThrow(/cannot be used: it is not a directory/);
    await expect(openDataDirectory(join(path, 'file', 'below'))).rejects.toThrow(/cannot be used: it is not a directory/);
    await expect(openDataDirectory(join(path, 'circle'))).rejects.toThrow(/cannot be used: .*(loop|not a directory)/);
  });

  it('reports missing permissions', async () => {
    const path = await tempDir();
    await chmod(path, 0o500);
    // Root bypasses permissions, so switch to another user.
    const root = process.geteuid?.() === 0;
    if (root) process.seteuid?.(65_534);
    try {
      await expect(openDataDirectory(path)).rejects.toThrow(`the data directory ${path} cannot be used: permission denied`);
      await expect(openDataDirectory(join(path, 'below'))).rejects.toThrow(
        `change its owner or mode, so that user ${process.getuid!()} can write`,
      );
    } finally {
      if (root) process.seteuid?.(0);
    }
  });

  it('uses a short, stable path for the control socket if the directory’s path is too long', async () => {
    const long = join(await tempDir(), 'x'.repeat(120));
    const socket = await controlSocketOf(long);
    onTestFinished(() => rm(join(socket, '..'), { recursive: true }));
    expect(Buffer.byteLength(socket)).toBeLessThanOrEqual(107);
    expect(await controlSocketOf(long)).toBe(socket);
    expect((await stat(join(socket, '..'))).mode & 0o777).toBe(0o700);
  });
});

describe('the directory lock', () => {
  it('names the process that holds it', async () => {
    const path = await tempDir();
    const lock = await lockDirectory(path);
    expect(await findLockHolder(path)).toBe(process.pid);
    await expect(lockDirectory(path)).rejects.toThrow(`${path} is in use by another process (pid ${process.pid})`);
    await lock.release();
    expect(await findLockHolder(path)).toBeUndefined();
    await (await lockDirectory(path)).release();
  });

  it('can be acquired if its holder has exited, even if the pid was reused', async () => {
    const path = await tempDir();
    const child = spawn('sleep', ['60']);
    try {
      await once(child, 'spawn');
      await writeFile(join(path, 'lock.7'), JSON.stringify({ pid: child.pid, start: '1', boot: 'before' }));
      const lock = await lockDirectory(path);
      await lock.release();
      expect(await readdir(path)).toEqual(['lock.8']);
    } finally {
      child.kill('SIGKILL');
    }
  });

  it.each(['', '{', '{"pid":"x"}', 'null', '[]'])('can be acquired if the lock file contains %j', async (text) => {
    const path = await tempDir();
    await writeFile(join(path, 'lock.1'), text);
    await (await lockDirectory(path)).release();
  });

  it('yields to a higher-numbered lock that a faster process acquired', async () => {
    const path = await tempDir();
    const lock = await lockDirectory(path);
    await writeFile(join(path, 'lock.1000'), await readFile(join(path, 'lock.1'), 'utf8'));
    await expect(lockDirectory(path)).rejects.toThrow(DirectoryInUse);
    await lock.release();
    expect((await readdir(path)).toSorted()).toEqual(['lock.1', 'lock.1000']);
  });

  it.each([
    ['a short path', 'linux', 'short'],
    ['a path that is too long for a socket', 'linux', 'long'.repeat(40)],
    ['such a path on macOS', 'darwin', 'long'.repeat(40)],
  ])('is held by a process whose pid means nothing here, with %s', async (_, platform, name) => {
    const actual = process.platform;
    Object.defineProperty(process, 'platform', { value: actual === 'linux' ? platform : actual });
    onTestFinished(() => void Object.defineProperty(process, 'platform', { value: actual }));
    const path = join(await tempDir(), name);
    await mkdir(path);
    const lock = await lockDirectory(path);
    const file = join(path, 'lock.1');
    await writeFile(file, JSON.stringify({ ...JSON.parse(await readFile(file, 'utf8')), pid: 4_194_304 }));
    await expect(lockDirectory(path)).rejects.toThrow('is in use by another process (in another container)');
    await lock.release();
    await (await lockDirectory(path)).release();
    expect(await readdir(path)).toEqual(['lock.2']);
  });

  it('respects the lock of 0.3.0, also in another container, and writes one that 0.3.0 respects', async () => {
    const path = await tempDir();
    const identity = (await readProcessIdentity(process.pid))!;
    const lock = await lockDirectory(path);
    expect(JSON.parse(await readFile(join(path, 'lock.1'), 'utf8'))).toMatchObject(identity);
    await lock.release();
    await writeFile(join(path, 'lock.2'), JSON.stringify(identity));
    await expect(lockDirectory(path)).rejects.toThrow(DirectoryInUse);
    await writeFile(join(path, 'lock.2'), JSON.stringify({ ...identity, pid: 4_194_304 }));
    const control = await openLivenessSocket(join(path, 'control.sock'));
    await expect(lockDirectory(path)).rejects.toThrow(DirectoryInUse);
    control.close();
    await (await lockDirectory(path)).release();
  });

  it('is acquired by exactly one of several competing processes, in containers if possible, and released by kill -9', async () => {
    const path = await tempDir();
    await writeFile(join(path, 'lock.3'), 'of a dead one');
    const script = `
      import { lockDirectory } from ${JSON.stringify(new URL('../../../src/platform/disk/directory-lock.ts', import.meta.url).href)};
      try { await lockDirectory(${JSON.stringify(path)}); console.log('held'); } catch (error) { console.log(error.code); }
      setTimeout(() => {}, 60_000);
    `;
    const [command, ...args] = [...inContainer(), process.execPath, '--input-type=module', '-e', script];
    const children = Array.from({ length: 4 }, () => spawn(command, args, { stdio: ['ignore', 'pipe', 'inherit'] }));
    try {
      const outputs = await Promise.all(children.map(async (child) => String((await once(child.stdout, 'data'))[0]).trim()));
      expect(outputs.toSorted()).toEqual(['DATA_DIRECTORY_IN_USE', 'DATA_DIRECTORY_IN_USE', 'DATA_DIRECTORY_IN_USE', 'held']);
    } finally {
      for (const child of children) child.kill('SIGKILL');
    }
    await expect.poll(() => findLockHolder(path), { timeout: 10_000 }).toBeUndefined();
    await (await lockDirectory(path)).release();
    expect(await readdir(path)).toEqual(['lock.5']);
  });
});

it('a restore accepts an empty media volume, and leaves its mount point in place', async () => {
  const [path, volume] = [await tempDir(), await tempDir()];
  await mkdir(join(volume, 'lost+found'));
  await symlink(volume, join(path, 'media'));
  const directory = await openDataDirectory(path, { forRestore: true });
  await writeFile(join(volume, 'image'), '');
  await clearRestore(directory);
  await directory.discard();
  expect(await readdir(join(path, 'media'))).toEqual(['lost+found']);

  await writeFile(join(volume, 'image'), '');
  await expect(openDataDirectory(path, { forRestore: true })).rejects.toThrow('neither empty');
});
