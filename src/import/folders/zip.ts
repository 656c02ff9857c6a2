import { stat } from 'node:fs/promises';
import { posix } from 'node:path';
import { pipeline } from 'node:stream';
import { crc32, createInflateRaw } from 'node:zlib';
import { type Entry, getFileNameLowLevel, openPromise, validateFileName } from 'yauzl';
import { limits } from '../../config/limits.ts';
import { MediaError } from '../../media/image.ts';
import { ImportFileError, ImportLimitError } from '../text/import-file-error.ts';
import type { PackedFile } from '../text/input-file.ts';
import { quote } from '../users.ts';
import { type Folder, isSystemFile } from './folder.ts';
import { clipFileTooLarge } from '../../media/clips/errors.ts';

// Nothing is unpacked to disk. The limits are checked against the ZIP's directory before anything is decompressed. The directory may lie, so the
// size and checksum of each file are checked again while it is read.

type Entries = ReadonlyMap<string, Entry>;

/** Names are decoded below, because yauzl would reject the harmless entry "/" that some programs write. */
const options = { autoClose: false, decodeStrings: false };
const chunkBytes = 64 * 1024;
const uncompressed = 0;
const gibibyte = 1024 ** 3;

/** @throws {ImportFileError} */
export async function openZip(path: string, signal: AbortSignal): Promise<Folder> {
  try {
    return zipFolder(path, '', await readDirectory(path, signal));
  } catch (cause) {
    throw toDamagedError(path, cause);
  }
}

async function readDirectory(path: string, signal: AbortSignal): Promise<Entries> {
  const fileError = (reason: string) => new ImportFileError(path, undefined, reason);
  const limitError = (reason: string) => new ImportLimitError(path, undefined, reason);
  const tooLarge = `the archive is larger than the limit of ${limits.importZipBytesMax / gibibyte} GiB: unpack it and import the folder`;
  const tooManyFiles = `the archive lists too many files (the limit is ${limits.importZipFilesMax}): unpack it and import the folder`;
  const { size } = await stat(path);
  if (size > limits.importZipBytesMax) throw limitError(tooLarge);
  const zip = await openPromise(path, options);
  try {
    if (zip.entryCount > limits.importZipFilesMax) throw limitError(tooManyFiles);
    const entries = new Map<string, Entry>();
    let [unpackedBytes, directoryBytes] = [0, 0];
    for await (const entry of zip.eachEntry()) {
      signal.throwIfAborted();
      directoryBytes += entry.fileNameLength + entry.extraFieldLength + entry.fileCommentLength;
      if (directoryBytes > limits.importZipDirectoryBytesMax) throw limitError(tooManyFiles);
      const name = getFileNameLowLevel(entry.generalPurposeBitFlag, entry.fileNameRaw, entry.extraFields, false);
      if (name !== '/' && validateFileName(name) !== null)
        throw fileError(`the path ${quote(name)} leads outside the archive, so this is not a genuine export`);
      if (name.endsWith('/') || name.split('/').some(isSystemFile)) continue;
      if (!entry.canDecodeFileData())
        throw fileError('the archive is encrypted or uses an unsupported compression method: unpack it and import the folder');
      unpackedBytes += entry.uncompressedSize;
      if (exceedsRatio(entry.uncompressedSize, entry.compressedSize) || exceedsRatio(unpackedBytes, size))
        throw limitError(`${quote(name)} expands to more than ${limits.importZipRatioMax} times its size, which looks like a ZIP bomb`);
      if (unpackedBytes > limits.importZipBytesMax) throw limitError(tooLarge);
      entries.set(posix.normalize(name), entry);
    }
    return entries;
  } finally {
    zip.close();
  }
}

function exceedsRatio(unpackedBytes: number, packedBytes: number): boolean {
  return unpackedBytes > Math.max(limits.importZipRatioFromBytes, packedBytes * limits.importZipRatioMax);
}

/** `prefix` is empty or ends with a slash. */
function zipFolder(zipPath: string, prefix: string, entries: Entries): Folder {
  const names = new Set<string>();
  for (const name of entries.keys()) if (name.startsWith(prefix)) names.add(name.slice(prefix.length).split('/', 1)[0]!);
  function file(name: string): PackedFile | undefined {
    const [entry, path] = [entries.get(prefix + name), `${zipPath}/${prefix}${name}`];
    return entry && { path, bytes: entry.uncompressedSize, read: () => readEntry(zipPath, entry, path) };
  }
  return {
    path: `${zipPath}/${prefix}`.slice(0, -1),
    names: [...names].toSorted(),
    file,
    subfolder: async (name) => (names.has(name) && !file(name) ? zipFolder(zipPath, `${prefix}${name}/`, entries) : undefined),
    async findImage(named) {
      const name = posix.normalize(named);
      const entry = entries.get(prefix + name);
      if (entry === undefined) throw new MediaError('media-not-found');
      if (entry.uncompressedSize > limits.clipBytesMax) throw clipFileTooLarge();
      return file(name)!;
    },
  };
}

async function* readEntry(zipPath: string, entry: Entry, path: string): AsyncGenerator<Buffer> {
  const zip = await openPromise(zipPath, options);
  try {
    const packed = await zip.openReadStreamPromise(entry, { decodeFileData: false });
    // `pipeline` propagates every error to the consumer of the last stream.
    const chunks: AsyncIterable<Buffer> =
      entry.compressionMethod === uncompressed ? packed : pipeline(packed, createInflateRaw({ chunkSize: chunkBytes }), () => undefined);
    let [size, checksum] = [0, 0];
    for await (const chunk of chunks) {
      size += chunk.length;
      if (size > entry.uncompressedSize)
        throw new ImportFileError(path, undefined, 'expands to more than the size that the archive states, which looks like a ZIP bomb');
      checksum = crc32(chunk, checksum);
      yield chunk;
    }
    if (size !== entry.uncompressedSize || checksum !== entry.crc32) throw new Error('checksum mismatch');
  } catch (cause) {
    throw toDamagedError(path, cause);
  } finally {
    zip.close();
  }
}

function toDamagedError(path: string, cause: unknown): unknown {
  if (cause instanceof ImportFileError || (cause as NodeJS.ErrnoException).syscall !== undefined) return cause;
  return new ImportFileError(path, undefined, 'the ZIP file is truncated or damaged: download it again', { cause });
}
