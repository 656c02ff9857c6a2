import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { limits } from '../../../config/limits.ts';
import { digestOf, type Digest } from '../../../media/digest.ts';
import { OperationFailed } from '../../runtime/operation-failed.ts';
import { collect, deleteAll, type BackupStore } from '../store/backup-store.ts';
import { putLines, readLines } from './gzip.ts';
import { putJson, readJson } from './json.ts';
import { listSnapshots, type Snapshot } from './names.ts';

// The parts are objects of their own. An interrupted multipart upload would keep erased content where no listing shows it.

export const fullFolder = ({ id }: Snapshot): string => `full/${id}/`;
const indexName = (full: Snapshot): string => `${fullFolder(full)}backup.json`;
const mediaListName = (full: Snapshot): string => `${fullFolder(full)}media.gz`;
const partName = (full: Snapshot, index: number): string => `${fullFolder(full)}part-${String(index + 1).padStart(5, '0')}`;

/** The complete ones, newest first. */
export const listFullBackups = (store: BackupStore): Promise<Snapshot[]> => listSnapshots(store, 'full', '/backup.json');

export async function putFullBackup(
  store: BackupStore,
  full: Snapshot,
  { file, mediaIds }: { readonly file: string; readonly mediaIds: Iterable<string> },
  partBytes: number = limits.backupPartBytesMax,
): Promise<void> {
  const { size } = await stat(file);
  const parts: Digest[] = [];
  for (let start = 0; start < size; start += partBytes) {
    const read = () => createReadStream(file, { start, end: start + partBytes - 1 });
    const digest = await digestOf(read());
    await store.put(partName(full, parts.length), { ...digest, read });
    parts.push(digest);
  }
  await putLines(store, mediaListName(full), [...mediaIds]);
  await putJson(store, indexName(full), { parts });
}

/**
 * Passes the content of the backup file to `write`, with its total size.
 * @throws {OperationFailed} with the code BACKUP_DAMAGED.
 */
export async function readFullBackup(
  store: BackupStore,
  full: Snapshot,
  write: (chunk: Buffer, totalBytes: number) => Promise<void> | void,
): Promise<void> {
  const { parts } = (await readJson<{ parts: Digest[] }>(store, indexName(full))) ?? {};
  if (parts === undefined) throw damaged(indexName(full));
  const totalBytes = parts.reduce((sum, { bytes }) => sum + bytes, 0);
  for (const [index, { sha256 }] of parts.entries()) {
    const hash = createHash('sha256');
    for await (const chunk of (await store.open(partName(full, index))) ?? []) {
      hash.update(chunk);
      await write(chunk, totalBytes);
    }
    if (hash.digest('hex') !== sha256) throw damaged(partName(full, index));
  }
}

/** Compares only their sizes. */
export async function hasAllParts(store: BackupStore, full: Snapshot): Promise<boolean> {
  const sizes = new Map(await collect(store.listSizes(fullFolder(full))));
  const index = await readJson<{ parts: Digest[] }>(store, indexName(full));
  return index?.parts.every(({ bytes }, at) => sizes.get(partName(full, at)) === bytes) ?? false;
}

const damaged = (name: string) => new OperationFailed('BACKUP_DAMAGED', `${name} is missing or damaged`);
export const isDamagedBackup = (error: unknown): error is OperationFailed =>
  error instanceof OperationFailed && error.code === 'BACKUP_DAMAGED';

export const readMediaList = (store: BackupStore, full: Snapshot): Promise<string[] | undefined> => readLines(store, mediaListName(full));

export async function deleteFullBackup(store: BackupStore, full: Snapshot): Promise<void> {
  await store.delete(indexName(full));
  await deleteAll(store, fullFolder(full));
}

/** Deletes what an interrupted upload or deletion has left. */
export async function deleteIncompleteBackups(store: BackupStore): Promise<void> {
  const names = new Set(await collect(store.list('full/')));
  for (const name of names) if (!names.has(name.replace(/[^/]*$/, 'backup.json'))) await store.delete(name);
}
