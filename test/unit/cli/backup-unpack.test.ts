import { randomBytes } from 'node:crypto';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { create, WriteEntry } from 'tar';
import { expect, test } from 'vitest';
import { decompress } from '../../../src/operations/backup/decompress.ts';
import { unpack } from '../../../src/operations/backup/unpack.ts';
import { tempDir } from '../../support/temp-dir.ts';

const log = randomBytes(300_000);
const file = (path: string, content: Uint8Array = log) => new WriteEntry({ path }, content);
const tarOf = async (...entries: WriteEntry[]) => Buffer.from(await new Response(create({ preservePaths: true }, entries)).arrayBuffer());

async function unpacked(archive: Buffer) {
  const [path, folder] = [join(await tempDir('archive'), 'backup.tar.gz'), await tempDir('unpacked')];
  await writeFile(path, archive);
  const error = await unpack(path, folder, (name) => name.endsWith('log')).catch((cause: { readonly code: string }) => cause.code);
  return { error, names: await readdir(folder), log: await readFile(join(folder, 'log')).catch(() => Buffer.alloc(0)) };
}

test('a backup unpacks with or without its compression', async () => {
  const tar = await tarOf(file('log'));
  for (const archive of [gzipSync(tar), tar]) {
    const result = await unpacked(archive);
    expect([result.error, result.log.equals(log)]).toEqual([undefined, true]);
  }
});

test('a read may end anywhere around the boundary between two gzip members', async () => {
  const first = gzipSync('first');
  const both = Buffer.concat([first, gzipSync(' second')]);
  for (const end of [first.length - 1, first.length, first.length + 1]) {
    const chunks = ReadableStream.from([both.subarray(0, end), both.subarray(end)]);
    expect(await text(decompress(chunks))).toBe('first second');
  }
});

test.for([
  ['is cut off', Buffer.alloc(0)],
  ['continues with garbage', Buffer.alloc(100, 0xff)],
] as const)('a backup that %s yields the bytes before the damage', async ([, rest]) => {
  const result = await unpacked(Buffer.concat([gzipSync((await tarOf(file('log'))).subarray(0, 200_000)), rest]));
  expect(result.error).toBe('BACKUP_DAMAGED');
  expect(result.log.length).toBeGreaterThan(199_000);
  expect(result.log.equals(log.subarray(0, result.log.length))).toBe(true);
});

test("gzip's checksum is verified, although it comes after the end of the archive", async () => {
  const archive = gzipSync(Buffer.concat([await tarOf(file('log')), Buffer.alloc(100_000)]));
  archive[archive.length - 8]! ^= 1;
  const result = await unpacked(archive);
  expect([result.error, result.log.equals(log)]).toEqual(['BACKUP_DAMAGED', true]);
});

test.for<readonly [string, () => Promise<Buffer>]>([
  ['an unknown name', () => tarOf(file('other'))],
  ['a path outside the folder', () => tarOf(file('../log'))],
  ['a symbolic link', () => tarOf(new WriteEntry({ path: 'log', type: 'SymbolicLink', linkpath: 'other' }))],
  ['a second layer of compression', async () => gzipSync(await tarOf(file('log')))],
  ['a file that expands a thousandfold', () => tarOf(file('log', Buffer.alloc(2 ** 24)))],
])('a backup with %s is rejected', async ([, createTar]) => {
  expect(await unpacked(gzipSync(await createTar()))).toMatchObject({ error: 'BACKUP_DAMAGED', names: [] });
});
