import { execFileSync } from 'node:child_process';
import { open, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { readConfig } from '../../../src/config/config.ts';
import { prepareContent } from '../../../src/media/store/content.ts';
import {
  listFullBackups,
  listIncompleteFiles,
  putFullBackup,
  readFullBackup,
} from '../../../src/operations/continuous-backup/format/full-backups.ts';
import { snapshotOf } from '../../../src/operations/continuous-backup/format/names.ts';
import { findChain, findChains } from '../../../src/operations/continuous-backup/format/chains.ts';
import { checkBackupSetting } from '../../../src/operations/continuous-backup/setting.ts';
import { openFolderStore } from '../../../src/operations/continuous-backup/store/folder-store.ts';
import { tempDir } from '../../support/temp-dir.ts';

const mark = (commit: number, history = 'a') => ({ commit, hash: history.repeat(12) });
const streamOf = (text: string) => () => Readable.from([Buffer.from(text)]);
const segment = (after: number, last: number, history = 'a') => ({ after: mark(after), last: mark(last, history) });

test('a chain of segments passes over repeated writes and the stray write of another history, and ends at a gap', () => {
  const segments = [segment(0, 5), segment(5, 6), segment(5, 8), segment(8, 11, 'b'), segment(8, 9), segment(9, 12), segment(13, 20)];
  expect(findChain(segments, 3)).toEqual([segment(0, 5), segment(5, 8), segment(8, 9), segment(9, 12)]);
  expect(findChain(segments, 12)).toEqual([]);
  expect(findChains([...segments, segment(0, 9)], 0)).toEqual([[segment(0, 9), segment(9, 12)], [segment(13, 20)]]);
});

test('a full backup counts only once all its parts are written', async () => {
  const [store, file] = [openFolderStore(await tempDir(), {}), join(await tempDir(), 'file')];
  await writeFile(file, 'ten bytes!');
  const full = snapshotOf(1_800_000_000_123, mark(7));
  const failing: typeof store = {
    ...store,
    put: (name, content) => (name.endsWith('3') ? Promise.reject(new Error('gone')) : store.put(name, content)),
  };
  await expect(putFullBackup(failing, full, { file, mediaIds: [] }, 4)).rejects.toThrow('gone');
  expect(await listFullBackups(store)).toEqual([]);
  expect(await listIncompleteFiles(store)).toEqual(await Array.fromAsync(store.list('')));

  await putFullBackup(store, full, { file, mediaIds: [] }, 4);
  expect([await listFullBackups(store), await listIncompleteFiles(store)]).toEqual([[full], []]);
  const parts: string[] = [];
  await readFullBackup(store, full, (chunk) => void parts.push(chunk.toString()));
  expect(parts).toEqual(['ten ', 'byte', 's!']);
});

test('a folder refuses content that differs from its checksum, or that would take the reserved space', async () => {
  const folder = await tempDir();
  const content = { ...(await prepareContent(streamOf('sound'))), read: streamOf('sou') };
  await expect(openFolderStore(folder, {}).put('a/b', content)).rejects.toThrow('changed while it was being copied');
  await expect(openFolderStore(folder, { reservedBytes: 2 ** 60 }).put('a/b', Buffer.from('x'))).rejects.toThrow('nearly full');
  expect(await Array.fromAsync(openFolderStore(folder, {}).list(''))).toEqual([]);
});

test('a disk that hangs leaves I/O threads for the server, and does not hold up a shutdown', async () => {
  const folder = await tempDir();
  // Opening a pipe blocks its thread, as a dead network disk does.
  execFileSync('mkfifo', [join(folder, 'pipe')]);
  const stopping = new AbortController();
  const store = openFolderStore(folder, { signal: stopping.signal });
  const blocked = Promise.allSettled(Array.from({ length: 8 }, () => store.open('pipe')));
  await writeFile(join(folder, 'other'), 'works');
  expect(await readFile(join(folder, 'other'), 'utf8')).toBe('works');
  stopping.abort();
  expect((await blocked).map(({ status }) => status)).toEqual(Array(8).fill('rejected'));
  await (await open(join(folder, 'pipe'), 'w')).close();
});

test('the location can be beside the data directory, but not in it', () => {
  const check = (backupTo: string) => () => checkBackupSetting(readConfig({ data: '/srv/site', backupTo }, {}, false));
  expect(check('/srv/site-backups')).not.toThrow();
  expect(check('/srv/site/backups')).toThrow('inside the data directory');
});

test.for(['KEY:hunter2@s3.example/bucket', 'https:/KEY:hunter2@s3.example/bucket'])(
  '%s is refused without showing its secret',
  (backupTo) => {
    expect(() => readConfig({ backupTo }, {}, false)).toThrow(/^(?!.*hunter2).*must begin with https/);
  },
);
