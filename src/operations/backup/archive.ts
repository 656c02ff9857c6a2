import { createReadStream, createWriteStream } from 'node:fs';
import { link, open, rename, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { constants, createGzip, gunzipSync } from 'node:zlib';
import { extract, Header } from 'tar';
import type { PauseIfDue } from '../../platform/throttle.ts';
import { JobFailed } from '../jobs/job-failed.ts';
import { damaged, manifestName } from './manifest.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';

/** Bytes of one read. */
const maxReadSize = 1024 * 1024;
const blockBytes = 512;

/** A file of an archive. */
export interface Entry {
  readonly name: string;
  readonly bytes: number;
  readonly content: Iterable<Buffer> | AsyncIterable<Buffer>;
}

interface Packing {
  readonly signal: AbortSignal;
  readonly pauseIfDue?: PauseIfDue;
}

/** The beginning of an archive, or with `isAll` the whole. */
export interface Files {
  readonly folder: string;
  readonly names: readonly string[];
  readonly isAll: boolean;
}

/**
 * Packs the files, and then `more`, into a `.tar.gz` that only its owner can read. It appears complete and synced, or not at all.
 * `packApart`: does `packFiles` elsewhere. @throws {JobFailed} when `target` exists and may not be replaced.
 */
export async function pack(
  folder: string,
  names: readonly string[],
  target: string,
  options: Packing & {
    replace: boolean;
    more?: AsyncIterable<Entry> | undefined;
    packApart?: ((files: Files) => Promise<void>) | undefined;
  },
): Promise<void> {
  const { more, packApart = (files) => packFiles(files, options) } = options;
  const draft = draftOf(folder);
  try {
    await packApart({ folder, names, isAll: more === undefined });
    // A second member of the gzip file (RFC 1952, 2.2), which is only stored: pictures are compressed already.
    if (more) await writeMember(tarOf(folder, more, true), draft, { flags: 'a', level: constants.Z_NO_COMPRESSION }, options);
    await syncPath(draft);
    if (options.replace) await rename(draft, target);
    else await link(draft, target).catch(refuseToReplace(target));
    await syncPath(dirname(target));
  } finally {
    await rm(draft, { force: true });
  }
}

export async function packFiles({ folder, names, isAll }: Files, packing: Packing): Promise<void> {
  const entries = await Promise.all(names.map((name) => entryOf(folder, name)));
  await writeMember(tarOf(folder, entries, isAll), draftOf(folder), { flags: 'wx', level: constants.Z_DEFAULT_COMPRESSION }, packing);
}

function writeMember(
  blocks: AsyncIterable<Buffer>,
  file: string,
  { flags, level }: { readonly flags: string; readonly level: number },
  { signal, pauseIfDue }: Packing,
): Promise<void> {
  async function* givingWay() {
    for await (const block of blocks) {
      yield block;
      await pauseIfDue?.();
    }
  }
  return pipeline(givingWay, createGzip({ chunkSize: maxReadSize, level }), createWriteStream(file, { mode: 0o600, flags }), { signal });
}

/** Where the archive grows. */
export const draftOf = (folder: string) => `${folder}.tar.gz`;

export async function entryOf(folder: string, name: string): Promise<Entry> {
  const path = join(folder, name);
  const read = () => createReadStream(path, { highWaterMark: maxReadSize })[Symbol.asyncIterator]();
  return { name, bytes: (await stat(path)).size, content: { [Symbol.asyncIterator]: read } };
}

/** The library packs what is on a disk, and pictures may be in S3. */
async function* tarOf(folder: string, entries: Iterable<Entry> | AsyncIterable<Entry>, isEnd: boolean): AsyncIterable<Buffer> {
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

/** Unpacks into an empty folder. The archive must have only plain files with known names. @throws {JobFailed} */
export async function unpack(file: string, folder: string, isKnown: (name: string) => boolean): Promise<void> {
  let unknown: string | undefined;
  try {
    await extract({
      file,
      cwd: folder,
      strict: true,
      noChmod: true,
      maxReadSize,
      filter: (path, entry) => {
        const known = isKnown(path) && 'type' in entry && entry.type === 'File';
        if (!known) unknown ??= path;
        return known;
      },
    });
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    if (code === 'ENOENT') throw new JobFailed('NO_SUCH_FILE', `${file}: no such file`, { cause });
    if (code === 'EACCES') throw new JobFailed('NO_PERMISSION', `${file}: this user may not read it`, { cause });
    if (code === 'ENOSPC') throw new JobFailed('DISK_FULL', `the disk is full at ${folder}: make room there and restore again`, { cause });
    throw damaged(`it cannot be unpacked (${message})`, cause);
  }
  if (unknown !== undefined) throw damaged(`it holds ${JSON.stringify(unknown)}, which no backup does`);
}

export function refuseToReplace(target: string): (cause: unknown) => never {
  return (cause) => {
    if ((cause as NodeJS.ErrnoException).code !== 'EEXIST') throw cause;
    throw new JobFailed('FILE_EXISTS', `${target} exists already: choose another name, or replace it with --force`, { cause });
  };
}

/** `--force` replaces an old backup. It protects other files that are named by mistake, such as a log or a device. @throws {JobFailed} */
export async function assertReplaceable(target: string): Promise<void> {
  const found = await stat(target).catch((cause: NodeJS.ErrnoException) => {
    if (cause.code === 'ENOENT') return undefined;
    throw cause;
  });
  if (found === undefined || (found.isFile() && (found.size === 0 || (await beginsAsBackup(target))))) return;
  throw new JobFailed('NOT_A_BACKUP', `${target} is there and is no backup, so that it is not replaced: choose another name, or remove it`);
}

/** In our backups the manifest comes first. */
async function beginsAsBackup(file: string): Promise<boolean> {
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
