import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync, rmSync } from 'node:fs';
import { mkdir, open, readdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { assertReplaceable, pack } from '../../../src/operations/backup/archive.ts';
import { createManifest, manifestName, verifyManifest } from '../../../src/operations/backup/manifest.ts';
import { saveSessions } from '../../../src/operations/backup/saved-sessions.ts';
import { unpack } from '../../../src/operations/backup/unpack.ts';
import { isSameLog } from '../../../src/operations/log-copy/log-address.ts';
import type { Database } from '../../../src/projections/postgres/database.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { imageEntries } from '../../../src/operations/backup/saved-images.ts';
import { openFileStore } from '../../../src/media/store/file-store.ts';

const about = { format: 1, createdAt: '2026-01-01T00:00:00.000Z', logId: 'id', commits: 3, position: null, sessions: 1 };

describe('overwriting a backup target', () => {
  it('is allowed if it is missing, empty or a backup', async () => {
    const folder = await tempDir('backup-files');
    const target = join(folder, 'one.tar.gz');
    await assertReplaceable(target);
    await writeFile(target, '');
    await assertReplaceable(target);
    await mkdir(join(folder, 'gathered'));
    await writeFile(join(folder, 'gathered', manifestName), JSON.stringify(await createManifest(about, [])));
    await pack(join(folder, 'gathered'), [manifestName], target, { replace: true, signal: new AbortController().signal });
    await assertReplaceable(target);
  });

  it('is rejected for any other path', async () => {
    const folder = await tempDir('backup-files');
    await writeFile(join(folder, 'log.mdb'), Buffer.alloc(8192, 7));
    await writeFile(join(folder, 'posts.txt.gz'), gzipSync('a post\n'.repeat(10_000)));
    for (const path of [join(folder, 'log.mdb'), join(folder, 'posts.txt.gz'), folder, '/dev/null'])
      await expect(assertReplaceable(path), path).rejects.toMatchObject({ code: 'NOT_A_BACKUP' });
  });
});

/** CPU time in 10 ms ticks. Unlike event loop time, it is not affected by other processes. */
function cpuOf(who: 'self' | 'thread-self'): number {
  const fields = readFileSync(`/proc/${who}/stat`, 'latin1').split(') ').at(-1)!.split(' ');
  return Number(fields[11]) + Number(fields[12]);
}

it.runIf(process.platform === 'linux')('compresses a backup off the main thread', async () => {
  const folder = await tempDir('backup-files');
  await writeFile(join(folder, 'log.mdb'), randomBytes(2 ** 23).toString('hex'));
  const [own, all] = [cpuOf('thread-self'), cpuOf('self')];
  await pack(folder, ['log.mdb'], join(folder, 'one.tar.gz'), { replace: false, signal: new AbortController().signal });
  expect(cpuOf('thread-self') - own).toBeLessThan((cpuOf('self') - all) / 2);
});

it('skips an image that is deleted during a backup, but fails if the whole store disappears', async () => {
  const folder = await tempDir('backup-files');
  const store = await openFileStore(join(folder, 'files'));
  const ids = new Set(Array.from({ length: 20 }, (_, number) => `id${number}`));
  await mkdir(join(folder, 'files', 'id'));
  for (const id of ids) await writeFile(join(folder, 'files', 'id', `${id}.small`), id);
  const { signal } = new AbortController();
  const names: string[] = [];
  for await (const { name } of imageEntries(store, ids, folder, { signal, report: () => undefined }))
    if (names.push(name) === 1) await store.delete('id19.small');
  expect(names.slice(18)).toEqual(['media/id/id18.small', 'media.sha256']);

  const more = imageEntries(store, ids, folder, {
    signal,
    report: () => rmSync(join(folder, 'files'), { recursive: true, force: true }),
  });
  await expect(pack(folder, [], join(folder, 'one.tar.gz'), { replace: false, signal, more })).rejects.toMatchObject({
    code: 'MEDIA_STORE_UNAVAILABLE',
  });
  expect(await readdir(folder)).toEqual(['media.sha256']);
});

it('appends images to the packed files as one valid tar archive', async () => {
  const [folder, out] = [await tempDir('backup-files'), await tempDir('unpacked')];
  await writeFile(join(folder, 'log.mdb'), 'log'.repeat(10_000));
  const [target, image, signal] = [join(out, 'one.tar.gz'), randomBytes(70_000), new AbortController().signal];
  async function* more() {
    yield { name: 'picture', bytes: image.length, content: [image] };
  }
  await pack(folder, ['log.mdb'], target, { replace: false, signal, more: more() });
  expect(execFileSync('tar', ['-tzf', target], { encoding: 'utf8' })).toBe('log.mdb\npicture\n');
  await unpack(target, out, () => true);
  expect((await readFile(join(out, 'picture'))).equals(image)).toBe(true);
});

it('rejects an incomplete manifest before restoring anything', async () => {
  const folder = await tempDir('backup-files');
  for (const missing of ['createdAt', 'logId', 'commits', 'sessions', 'files']) {
    const manifest = { ...(await createManifest(about, [])), [missing]: undefined };
    await writeFile(join(folder, manifestName), JSON.stringify(manifest));
    await expect(verifyManifest(folder, []), missing).rejects.toMatchObject({ code: 'BACKUP_DAMAGED' });
  }
});

it('accepts an intact backup, and rejects one that is damaged, incomplete or from a newer version', async () => {
  const folder = await tempDir('backup-files');
  const path = join(folder, 'log.mdb');
  const verified = () => verifyManifest(folder, ['log.mdb']);
  await expect(verified()).rejects.toMatchObject({ code: 'BACKUP_DAMAGED', message: expect.stringContaining('no manifest') });
  await writeFile(path, 'whole');
  const manifest = await createManifest(about, [path]);
  const write = (content: string) => writeFile(join(folder, manifestName), content);
  await write(JSON.stringify(manifest));
  expect(await verified()).toEqual(manifest);
  await writeFile(path, 'whale');
  await expect(verified()).rejects.toMatchObject({
    code: 'BACKUP_DAMAGED',
    message: expect.stringContaining('does not match its checksum'),
  });
  await write(JSON.stringify({ ...manifest, files: [] }));
  await expect(verified()).rejects.toMatchObject({ code: 'BACKUP_DAMAGED', message: expect.stringContaining('log.mdb is missing') });
  await write('{');
  await expect(verified()).rejects.toMatchObject({ code: 'BACKUP_DAMAGED' });
  await write(JSON.stringify({ format: 5, otherwise: true }));
  await expect(verified()).rejects.toMatchObject({ code: 'BACKUP_NEWER', message: expect.stringContaining('supports formats up to 4') });
});

it('saves all sessions despite short writes', async () => {
  const path = join(await tempDir('backup-files'), 'sessions.ndjson');
  const pages = [Array.from({ length: 5 }, (_, index) => ({ key: String(index), line: JSON.stringify({ index }) })), []];
  const database = {
    transaction: <T>(_: object, work: (session: { query: () => Promise<unknown> }) => Promise<T>) =>
      work({ query: async () => pages.shift() ?? [] }),
  } as unknown as Database;
  const file = await open(path, 'wx');
  const write = file.write.bind(file) as (text: string) => Promise<unknown>;
  Object.assign(file, { write: (text: string) => write(text.slice(0, 10)) });
  expect(await saveSessions(database, file)).toEqual({ sessions: 5, others: 0 });
  await file.close();
  expect((await readFile(path, 'utf8')).split('\n')).toHaveLength(6);
});

it('recognizes the same log through a symlink', async () => {
  const folder = await tempDir('backup-files');
  const [directory, linked] = [join(folder, 'data'), join(folder, 'linked')];
  await mkdir(directory);
  await symlink(directory, linked);
  const at = (path: string) => ({ engine: 'lmdb', directory: path }) as const;
  expect(await isSameLog(at(directory), at(linked))).toBe(true);
  expect(await isSameLog(at(directory), at(join(folder, 'other')))).toBe(false);
  expect(await isSameLog(at(directory), { engine: 'eventstoredb', space: 'data', url: '' })).toBe(false);
});
