import { createReadStream, createWriteStream } from 'node:fs';
import { link, open, rename, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { constants, createGzip, gunzipSync } from 'node:zlib';
import { Header } from 'tar';
import type { PauseIfDue } from '../../platform/throttle.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { manifestName } from './manifest.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';

const maxReadSize = 1024 * 1024;
const blockBytes = 512;

/** A file in an archive. */
export interface Entry {
  readonly name: string;
  readonly bytes: number;
  readonly content: Iterable<Buffer> | AsyncIterable<Buffer>;
}

interface PackOptions {
  readonly signal: AbortSignal;
  readonly pauseIfDue?: PauseIfDue;
}

/** Consecutive files of an archive. `isAll` means that no more follow, so the end-of-archive marker is written. */
export interface Files {
  readonly folder: string;
  readonly names: readonly string[];
  readonly isAll: boolean;
  /** True if the archive has already been started. */
  readonly isAppended?: boolean;
}

/**
 * Packs the files, followed by `more` and `optional`, into a `.tar.gz` that only its owner can read. The archive is synced and then created
 * atomically. `packInBackground` runs `packFiles` in another process.
 * @throws {OperationFailed} if `target` exists and `replace` is false.
 */
export async function pack(
  folder: string,
  names: readonly string[],
  target: string,
  options: PackOptions & {
    replace: boolean;
    more?: AsyncIterable<Entry> | undefined;
    optional?: readonly string[];
    /** Runs just before the archive gets its name. If it throws, there is no archive. */
    confirm?: (() => Promise<void>) | undefined;
    packInBackground?: ((files: Files) => Promise<void>) | undefined;
  },
): Promise<void> {
  const { more, optional = [], packInBackground = (files) => packFiles(files, options) } = options;
  const tempPath = tempArchivePath(folder);
  try {
    await packInBackground({ folder, names, isAll: more === undefined && optional.length === 0 });
    // Images are already compressed, so they go into a second, uncompressed gzip member (RFC 1952, section 2.2).
    if (more)
      await writeGzipMember(
        generateTarBlocks(folder, more, optional.length === 0),
        tempPath,
        { flags: 'a', level: constants.Z_NO_COMPRESSION },
        options,
      );
    // These come last, in their own member, so that damage to them cannot affect the other files.
    if (optional.length > 0) await packInBackground({ folder, names: optional, isAll: true, isAppended: true });
    await syncPath(tempPath);
    await options.confirm?.();
    if (options.replace) await rename(tempPath, target);
    else await link(tempPath, target).catch(refuseToReplace(target));
    await syncPath(dirname(target));
  } finally {
    await rm(tempPath, { force: true });
  }
}

export async function packFiles({ folder, names, isAll, isAppended }: Files, options: PackOptions): Promise<void> {
  const entries = await Promise.all(names.map((name) => createFileEntry(folder, name)));
  // The default level takes twice the CPU time, and saves less than a tenth of the size.
  await writeGzipMember(
    generateTarBlocks(folder, entries, isAll),
    tempArchivePath(folder),
    { flags: isAppended ? 'a' : 'wx', level: constants.Z_BEST_SPEED },
    options,
  );
}

function writeGzipMember(
  blocks: AsyncIterable<Buffer>,
  file: string,
  { flags, level }: { readonly flags: string; readonly level: number },
  { signal, pauseIfDue }: PackOptions,
): Promise<void> {
  async function* throttledBlocks() {
    for await (const block of blocks) {
      yield block;
      await pauseIfDue?.();
    }
  }
  return pipeline(throttledBlocks, createGzip({ chunkSize: maxReadSize, level }), createWriteStream(file, { mode: 0o600, flags }), {
    signal,
  });
}

/** The temporary path of the archive while it is being written. */
export const tempArchivePath = (folder: string) => `${folder}.tar.gz`;

export async function createFileEntry(folder: string, name: string): Promise<Entry> {
  const path = join(folder, name);
  const read = () => createReadStream(path, { highWaterMark: maxReadSize })[Symbol.asyncIterator]();
  return { name, bytes: (await stat(path)).size, content: { [Symbol.asyncIterator]: read } };
}

/** Writes tar blocks directly, because the `tar` package only packs files on disk, and images may be in S3. */
async function* generateTarBlocks(folder: string, entries: Iterable<Entry> | AsyncIterable<Entry>, isEnd: boolean): AsyncIterable<Buffer> {
  const { mtime } = await stat(folder);
  for await (const { name, bytes, content } of entries) {
    const header = Buffer.alloc(blockBytes);
    new Header({ path: name, type: 'File', size: bytes, mode: 0o600, mtime }).encode(header);
    yield header;
    yield* content;
    if (bytes % blockBytes > 0) yield Buffer.alloc(blockBytes - (bytes % blockBytes));
  }
  if (isEnd) yield Buffer.alloc(2 * blockBytes);
}

export function refuseToReplace(target: string): (cause: unknown) => never {
  return (cause) => {
    if ((cause as NodeJS.ErrnoException).code !== 'EEXIST') throw cause;
    throw new OperationFailed('FILE_EXISTS', `${target} already exists: choose another name, or replace it with --force`, { cause });
  };
}

/**
 * `--force` only replaces backups. This protects a log, a device or another file that was named by mistake.
 * @throws {OperationFailed}
 */
export async function assertReplaceable(target: string): Promise<void> {
  const found = await stat(target).catch((cause: NodeJS.ErrnoException) => {
    if (cause.code === 'ENOENT') return undefined;
    throw cause;
  });
  if (found === undefined || (found.isFile() && (found.size === 0 || (await looksLikeBackup(target))))) return;
  throw new OperationFailed(
    'NOT_A_BACKUP',
    `${target} exists and is not a backup, so it will not be replaced: choose another name, or remove the file`,
  );
}

/** The first entry of a backup is its manifest. */
async function looksLikeBackup(file: string): Promise<boolean> {
  const handle = await open(file, 'r');
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(4096), 0, 4096, 0);
    return gunzipSync(buffer.subarray(0, bytesRead), { finishFlush: constants.Z_SYNC_FLUSH })
      .subarray(0, manifestName.length)
      .equals(Buffer.from(manifestName));
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code?.startsWith('Z_')) return false;
    throw cause;
  } finally {
    await handle.close();
  }
}
