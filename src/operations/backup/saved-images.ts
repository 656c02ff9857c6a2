import { appendFile, copyFile, open, rename, rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { Readable } from 'node:stream';
import { exists } from '../../platform/disk/exists.ts';
import { nameOfStore, type StoreAddress } from '../../config/addresses/media-store.ts';
import type { Clock } from '../../platform/clock.ts';
import { openStorage, type Storage } from '../../media/storage.ts';
import { isMediaKey, type MediaKey, type MediaStore } from '../../media/store/media-store.ts';
import { readFiles } from '../../media/store/read-files.ts';
import { readUploads } from '../../network/instance/media/uploads.ts';
import { uploadsState } from '../../network/instance/media/feature.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { OperationContext } from '../runtime/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { createFileEntry, type Entry } from './archive.ts';
import { damagedBackupError, digest } from './manifest.ts';
import { formatRow, readRows } from './saved-tables.ts';
import { savedSessionsName } from './saved-sessions.ts';
import { digestOf, type Digest } from '../../media/digest.ts';
import type { RecordedFiles } from '../../network/instance/media/expected-files.ts';

// An upload writes its row, then its files, then an event. A backup works in reverse: it copies the log, lists the files, and saves the
// rows. It therefore contains the files of every post and the row of every file, without locking. If a post is deleted during the backup,
// its files remain for a day.

/** The last file in the archive, in `sha256sum` format. */
export const digestsName = 'media.sha256';
export const toEntryName = (key: MediaKey): string => `media/${key.slice(0, 2)}/${key}`;

/** Files are restored concurrently, because each write waits for the disk. */
const concurrency = 8;

export function isImageEntry(name: string): boolean {
  return name === digestsName || parseEntryName(name) !== undefined;
}

function parseEntryName(name: string): MediaKey | undefined {
  const key = basename(name);
  return isMediaKey(key) && name === toEntryName(key) ? key : undefined;
}

/**
 * Appends the upload rows to `file`. Returns their count, and the ids of images that are in use but not in `listed`. `listed` is undefined
 * for a backup without media.
 */
export async function saveUploads(database: Database, file: string, listed: ReadonlySet<string> | undefined) {
  let rows = 0;
  const unlisted: string[] = [];
  for await (const page of readUploads(database)) {
    // Skip uploads that arrived after the listing. Their files are not saved, so they must not be usable after a restore.
    const saved = page.filter(({ id }) => listed?.has(id) ?? true);
    await appendFile(file, saved.map(({ json }) => formatRow(uploadsState.name, json)).join(''));
    rows += saved.length;
    for (const { id, state } of page) if (state === 'claimed' && listed?.has(id) === false) unlisted.push(id);
  }
  return { rows, unlisted };
}

/**
 * Streams images directly from the store. Only their checksums are written to `folder`.
 * @throws {MediaStoreUnavailable}
 */
export async function* imageEntries(
  store: MediaStore,
  ids: ReadonlySet<string>,
  folder: string,
  { signal, report }: OperationContext,
  inspect?: (key: MediaKey, found: Digest | undefined) => Promise<void>,
): AsyncIterable<Entry> {
  const digests = join(folder, digestsName);
  await writeFile(digests, '');
  let done = 0;
  for await (const { key, found } of readFiles(store, ids, signal)) {
    report({ phase: 'packing pictures', done: ++done, total: 2 * ids.size, unit: 'files' });
    await inspect?.(key, found);
    if (found === undefined) continue;
    await appendFile(digests, `${found.sha256}  ${toEntryName(key)}\n`);
    yield { name: toEntryName(key), ...found };
  }
  yield await createFileEntry(folder, digestsName);
}

/**
 * Checks the images of an unpacked backup against their checksums.
 * @throws {OperationFailed}
 */
export async function verifyImages(folder: string): Promise<void> {
  if (!(await exists(join(folder, digestsName)))) throw damagedBackupError(`${digestsName} is missing`);
  for await (const { key, path, sha256 } of savedFiles(folder))
    if ((await digest(path).catch(() => undefined))?.sha256 !== sha256)
      throw damagedBackupError(`${toEntryName(key)} does not match its checksum`);
}

/**
 * Moves the images of an unpacked backup into the store. `pictures` is their number. A stored file is replaced only if it differs from
 * the backup's, and the backup's has the checksum of its upload.
 * @throws {OperationFailed}
 */
export async function restoreImages(
  folder: string,
  media: StoreAddress,
  clock: Clock,
  progress?: { readonly operation: OperationContext; readonly pictures: number },
): Promise<void> {
  let done = 0;
  try {
    const storage = await openStorage(media, clock, progress?.operation ?? {});
    let checksums: Promise<ReadonlyMap<string, string>> | undefined;
    const isSound = async ({ key, sha256 }: SavedFile) => (await (checksums ??= readUploadChecksums(folder))).get(key) === sha256;
    const restore = async (file: SavedFile) => {
      progress?.operation.signal.throwIfAborted();
      const stored = await storage.store.open(file.key);
      const isEqual = stored && (await digestOf(stored.body)).sha256 === file.sha256;
      if (!stored || (!isEqual && (await isSound(file)))) await moveIntoStore(file, storage);
      progress?.operation.report({ phase: 'restoring images', done: ++done, total: 2 * progress.pictures, unit: 'files' });
    };
    await Readable.from(savedFiles(folder)).forEach(restore, { concurrency });
  } catch (cause) {
    throw new OperationFailed(
      'MEDIA_STORE_UNAVAILABLE',
      `cannot write the images to ${nameOfStore(media)} (${(cause as Error).message}): fix the problem and restore again`,
      { cause },
    );
  }
}

/** The list of the archive's checksums describes the files as the backup found them, which may have been damaged already. */
async function readUploadChecksums(folder: string): Promise<Map<string, string>> {
  const checksums = new Map<string, string>();
  for await (const { table, json } of readRows(join(folder, savedSessionsName))) {
    if (table !== uploadsState.name) continue;
    const { id, files } = JSON.parse(json) as { readonly id: string; readonly files?: string | null };
    for (const [variant, { sha256 }] of Object.entries(JSON.parse(files ?? '{}') as RecordedFiles))
      checksums.set(`${id}.${variant}`, sha256);
  }
  return checksums;
}

export async function moveIntoStore({ key, path }: Omit<SavedFile, 'sha256'>, storage: Storage): Promise<void> {
  await storage.withFolder(async (incoming) => {
    const staged = join(incoming, key);
    // The store may be on another disk.
    await rename(path, staged).catch(() => copyFile(path, staged).then(() => rm(path)));
    await storage.store.put(key, staged);
  });
}

interface SavedFile {
  readonly key: MediaKey;
  readonly path: string;
  readonly sha256: string;
}

async function* savedFiles(folder: string): AsyncIterable<SavedFile> {
  const digests = await open(join(folder, digestsName));
  try {
    for await (const line of digests.readLines()) {
      const [sha256 = '', name = ''] = line.split('  ');
      const key = parseEntryName(name);
      if (key === undefined) throw damagedBackupError(`${digestsName} cannot be read`);
      yield { key, path: join(folder, name), sha256 };
    }
  } finally {
    await digests.close();
  }
}
