import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { limits } from '../../../config/limits.ts';
import type { Digest } from '../../../media/digest.ts';
import { prepareContent } from '../../../media/store/content.ts';
import { OperationFailed } from '../../runtime/operation-failed.ts';
import { UnreadableFile, type BackupStore } from '../store/backup-store.ts';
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

/** Also those that have lost their index. */
export const listSalvageableBackups = (store: BackupStore): Promise<Snapshot[]> => listSnapshots(store, 'full', '/part-00001');

export async function putFullBackup(
  store: BackupStore,
  full: Snapshot,
  { file, mediaIds }: { readonly file: string; readonly mediaIds: Iterable<string> },
  partBytes: number = limits.backupPartBytesMax,
): Promise<void> {
  const { size } = await stat(file);
  const parts: Digest[] = [];
  for (let start = 0; start < size; start += partBytes) {
    const content = await prepareContent(() => createReadStream(file, { start, end: start + partBytes - 1 }));
    await store.put(partName(full, parts.length), content);
    parts.push({ bytes: content.bytes, sha256: content.sha256 });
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
  for (const [index, { sha256 }] of parts.entries())
    if ((await readPart(store, partName(full, index), (chunk) => write(chunk, totalBytes))) !== sha256)
      throw damaged(partName(full, index));
}

/**
 * Passes whatever is left of the backup file to `write`. Yields the names of the files that are missing or damaged, and the error if the
 * index is out of reach, because the parts can be read without it.
 * @throws {UnreadableFile} if a part is out of reach.
 */
export async function* salvageFullBackup(
  store: BackupStore,
  full: Snapshot,
  write: (chunk: Buffer) => Promise<void>,
): AsyncGenerator<string | UnreadableFile> {
  let parts: Digest[] | undefined;
  try {
    parts = (await readJson<{ parts: Digest[] }>(store, indexName(full)))?.parts;
    if (parts === undefined) yield indexName(full);
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error;
    yield error;
  }
  const count = parts?.length ?? (await Array.fromAsync(store.list(`${fullFolder(full)}part-`))).length;
  for (let index = 0; index < count; index += 1) {
    const sha256 = await readPart(store, partName(full, index), write);
    if (parts && sha256 !== parts[index]!.sha256) yield partName(full, index);
  }
}

/** Returns its SHA-256. */
async function readPart(store: BackupStore, name: string, write: (chunk: Buffer) => Promise<void> | void): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of (await store.open(name)) ?? []) {
    hash.update(chunk);
    await write(chunk);
  }
  return hash.digest('hex');
}

/** Compares only their sizes. */
export async function hasAllParts(store: BackupStore, full: Snapshot): Promise<boolean> {
  const sizes = new Map(await Array.fromAsync(store.listSizes(fullFolder(full))));
  const index = await readJson<{ parts: Digest[] }>(store, indexName(full));
  return index?.parts.every(({ bytes }, at) => sizes.get(partName(full, at)) === bytes) ?? false;
}

const damaged = (name: string) => new OperationFailed('BACKUP_DAMAGED', `${name} is missing or damaged`);
export const isDamagedBackup = (error: unknown): error is OperationFailed =>
  error instanceof OperationFailed && error.code === 'BACKUP_DAMAGED';

export const readMediaList = (store: BackupStore, full: Snapshot): Promise<string[] | undefined> => readLines(store, mediaListName(full));

/** The index comes first, so that a deletion in this order never leaves a backup that looks complete. */
export async function listFilesOf(store: BackupStore, full: Snapshot): Promise<string[]> {
  return [...new Set([indexName(full), ...(await Array.fromAsync(store.list(fullFolder(full))))])];
}

/** What an interrupted upload or deletion has left. */
export async function listIncompleteFiles(store: BackupStore): Promise<string[]> {
  const names = new Set(await Array.fromAsync(store.list('full/')));
  return [...names].filter((name) => !names.has(name.replace(/[^/]*$/, 'backup.json')));
}
